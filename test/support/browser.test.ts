import { globSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryFolder } from '../../standalone/cache.ts';
import { obtainChromium } from './browser.ts';

it('a caller that comes while Chromium is being unpacked gets the whole program', async () => {
  const root = temporaryFolder('chromium');
  onTestFinished(() => rmSync(root, { recursive: true }));
  const size = async () => statSync(await obtainChromium(root)).size;
  const first = size();
  await expect.poll(() => globSync(join(root, '*', 'chromium'))).not.toEqual([]);
  expect(await size()).toBe(await first);
});
