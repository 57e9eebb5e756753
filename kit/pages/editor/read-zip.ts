/**
 * The files in a ZIP file, each to be read by itself, so that a damaged one costs only itself.
 *
 * fflate neither notices a password nor compares checksums: it would return garbage. So both are read from the central
 * directory here (APPNOTE.TXT §4.3.12).
 */
import { unzipSync } from 'fflate'
import { crc32 } from '../linker/node/zlib.ts'

export interface ZippedFile {
  /** With slashes, also if Windows has written backslashes. */
  readonly name: string
  readonly bytes: number
  /** Throws with the reason if the file cannot be read. */
  read(): Uint8Array
}

const END_OF_DIRECTORY = 0x06054b50
const ZIP64_LOCATOR = 0x07064b50
const ENCRYPTED = 1

/** Throws with the reason if the bytes are no ZIP file. */
export function readZip(zip: Uint8Array): ZippedFile[] {
  const view = new DataView(zip.buffer, zip.byteOffset, zip.byteLength)
  const files: ZippedFile[] = []
  try {
    let at = startOfDirectory(view)
    unzipSync(zip, {
      filter({ name, size, originalSize }) {
        const header = at
        const read = () => extract(zip, name, view.getUint16(header + 8, true), view.getUint32(header + 16, true))
        files.push({ name: name.replaceAll('\\', '/'), bytes: Math.max(size, originalSize), read })
        // The name, the extra field and the comment follow the header.
        at = [28, 30, 32].reduce((end, length) => end + view.getUint16(header + length, true), header + 46)
        return false
      },
    })
  } catch {
    throw new Error('damaged, or no ZIP file')
  }
  return files.filter(({ name }) => !name.endsWith('/'))
}

function startOfDirectory(view: DataView): number {
  let end = view.byteLength - 22
  while (view.getUint32(end, true) !== END_OF_DIRECTORY) end--
  const isZip64 = end >= 20 && view.getUint32(end - 20, true) === ZIP64_LOCATOR
  return view.getUint32(isZip64 ? view.getUint32(end - 12, true) + 48 : end + 16, true)
}

function extract(zip: Uint8Array, name: string, flags: number, checksum: number): Uint8Array {
  if (flags & ENCRYPTED) throw new Error('protected with a password: unpack it first')
  let content: Uint8Array | undefined
  let matches = 0
  try {
    content = unzipSync(zip, { filter: (each) => each.name === name && matches++ === 0 })[name]
  } catch {
    throw new Error('damaged, or compressed with an unknown method')
  }
  if (!content || crc32(content) !== checksum) throw new Error('damaged')
  return content
}
