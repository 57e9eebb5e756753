/** The files from which a trial takes its parts. An edition for the classroom has those of the solution packed. */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { decodeText } from '#kit/decode-text.ts'

/** In an edition's `solutions/<lab>`: compressed JSON with the code of each file, by its path from the root. */
export const PACKED_PARTS = 'parts.json.br'

/** @param path a file of the learner's or of the solution, from the root */
export function readForTrial(root: string, path: string): string {
  const [top = '', lab = ''] = path.split('/')
  const packed = join(root, top, lab, PACKED_PARTS)
  if (!existsSync(packed)) return decodeText(readFileSync(join(root, path)))
  const texts = JSON.parse(brotliDecompressSync(readFileSync(packed)).toString('utf8')) as Record<string, string>
  return texts[path] ?? ''
}
