/** What came, for the archive: wherever the canonical document is not the same already. */
import { formatOf } from '../../formats/sniff.ts';
import { receivedPayload } from '../../journal/payload.ts';
import type { Environment } from '../environment.ts';
import type { Way } from './accept.ts';

export interface Came {
  /** Of the interchange, or of the document where it came by itself. */
  id: string;
  /** Channel, or who posted it. */
  source: string;
  receivedAt: number;
  contentType: string;
  body: Buffer;
  /** sha256 hex of the body, where it is known. */
  hash?: string | undefined;
}

/** `ways`: how its documents become canonical; undefined: this one did not. As `Archive.write`, where there is something to write. */
export function archiveOriginal(
  { archive }: Pick<Environment, 'archive'>,
  came: Came,
  ways: readonly (Way | undefined)[],
): Promise<void> | undefined {
  const format = formatOf(came.body);
  const asItCame = format === 'JSON' && ways.length > 0 && ways.every((way) => way && !way.mapping && !way.wireType);
  if (asItCame) return undefined;
  const contentType =
    format === 'X12' ? 'application/edi-x12' : format === 'EDIFACT' ? 'application/edifact' : came.contentType;
  return archive.write(receivedPayload({ ...came, contentType }, came.receivedAt));
}
