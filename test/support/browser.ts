/** A real Chromium: $CHROMIUM_PATH, else the one of the npm package @sparticuz/chromium, which needs no root. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Browser, chromium as playwright } from 'playwright-core';
import manifest from '../../package.json' with { type: 'json' };
import { cached } from '../../standalone/cache.ts';
import { run, runAnyway } from '../../standalone/process.ts';
import { debianFolder, librariesIn } from './debian-program.ts';

/** The package's own arguments are made for a function service: they draw by an emulated graphics card, which takes half a processor. */
const ARGS = ['--no-sandbox', '--disable-dev-shm-usage'];

export async function startBrowser(): Promise<Browser> {
  const own = process.env.CHROMIUM_PATH;
  if (own) return playwright.launch({ executablePath: own, args: ARGS });
  const executablePath = await obtainChromium();
  const env = { ...process.env, ...(await missing(executablePath)) };
  return playwright.launch({ executablePath, args: ARGS, env });
}

/**
 * The package unpacks into the temporary folder and takes a half-written program there for a finished one. So a process of its own
 * unpacks it into the cache, where it appears only when it is complete.
 */
export async function obtainChromium(root?: string): Promise<string> {
  const unpack = async (folder: string) => {
    const script = "import chromium from '@sparticuz/chromium'; await chromium.executablePath();";
    const env = { ...process.env, TMPDIR: folder };
    await run(process.execPath, ['--input-type=module', '-e', script], { env, cwd: import.meta.dirname });
    // It expects its fonts in /tmp/fonts.
    const fonts = join(folder, 'fonts', 'fonts.conf');
    writeFileSync(
      fonts,
      readFileSync(fonts, 'utf8').replace('<dir>/tmp/fonts</dir>', '<dir prefix="relative">.</dir>'),
    );
  };
  const version = manifest.devDependencies['@sparticuz/chromium'];
  return join(await cached(`chromium-${version}`, unpack, { root }), 'chromium');
}

/** What desktops have and servers may not: libraries from Debian, fonts from the package. */
async function missing(program: string): Promise<NodeJS.ProcessEnv> {
  const env: NodeJS.ProcessEnv = {};
  const { stdout } = await runAnyway('ldd', [program]);
  if (stdout.includes('not found'))
    env.LD_LIBRARY_PATH = librariesIn(await debianFolder('chromium-libraries', ['libnss3', 'libexpat1']));
  if (!existsSync('/etc/fonts')) env.FONTCONFIG_PATH = join(dirname(program), 'fonts');
  return env;
}
