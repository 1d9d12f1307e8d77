import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { readLines } from './lines.ts';

it('reads the same lines wherever the chunks end', async () => {
  const bytes = Buffer.from('ä\r\n\nb\u2028c\rd\r\n€');
  for (let size = 1; size <= bytes.length; size++) {
    const chunks = [];
    for (let at = 0; at < bytes.length; at += size) chunks.push(bytes.subarray(at, at + size));
    const lines = [];
    for await (const line of readLines(Readable.from(chunks))) lines.push(line);
    expect(lines).toEqual(['ä', '', 'b\u2028c', 'd', '€']);
  }
});
