/**
 * The files in a ZIP file, each to be read by itself, so that a damaged one costs only itself.
 *
 * fflate neither notices a password nor compares checksums: it would return garbage. So both are read from the central
 * directory here (APPNOTE.TXT §4.3.12).
 */
import { unzipSync } from 'fflate'
import { crc32 } from '#pages/linker/node/zlib.ts'

export interface ZippedFile {
  /** With slashes, also if Windows has written backslashes. */
  readonly name: string
  readonly bytes: number
  /** Throws with the reason if the file cannot be read. */
  read(): Uint8Array
}

/** A file's header in the central directory (§4.3.12): its size without the texts after it, and the offsets of fields. */
const HEADER = { size: 46, flags: 8, checksum: 16, nameLength: 28, extraLength: 30, commentLength: 32 }
/** The record at the end of the central directory (§4.3.16). Only the archive's comment follows it. */
const END_RECORD = { signature: 0x06054b50, size: 22, directoryStart: 16 }
/** In a ZIP64 file, this stands right before the end record, and points to the ZIP64 end record (§4.3.15). */
const ZIP64_LOCATOR = { signature: 0x07064b50, size: 20, recordStart: 8 }
const ZIP64_END_RECORD = { directoryStart: 48 }
/** A bit of a header's flags. */
const ENCRYPTED = 1

/** Throws with the reason if the bytes are no ZIP file. */
export function readZip(zip: Uint8Array): ZippedFile[] {
  const view = new DataView(zip.buffer, zip.byteOffset, zip.byteLength)
  const files: ZippedFile[] = []
  try {
    let nextHeader = startOfDirectory(view)
    // fflate calls the filter for each header of the directory in turn. It unpacks nothing, because the filter says no.
    unzipSync(zip, {
      filter({ name, size, originalSize }) {
        const header = nextHeader
        const flags = uint16(view, header + HEADER.flags)
        const checksum = uint32(view, header + HEADER.checksum)
        const read = () => extract(zip, name, flags, checksum)
        files.push({ name: name.replaceAll('\\', '/'), bytes: Math.max(size, originalSize), read })
        nextHeader = endOfHeader(view, header)
        return false
      },
    })
  } catch {
    throw new Error('damaged, or not a ZIP file')
  }
  return files.filter(({ name }) => !name.endsWith('/'))
}

/** Throws a RangeError if there is no end record. */
function startOfDirectory(view: DataView): number {
  let endRecord = view.byteLength - END_RECORD.size
  while (uint32(view, endRecord) !== END_RECORD.signature) endRecord--
  const locator = endRecord - ZIP64_LOCATOR.size
  const isZip64 = locator >= 0 && uint32(view, locator) === ZIP64_LOCATOR.signature
  if (!isZip64) return uint32(view, endRecord + END_RECORD.directoryStart)
  const zip64EndRecord = uint32(view, locator + ZIP64_LOCATOR.recordStart)
  return uint32(view, zip64EndRecord + ZIP64_END_RECORD.directoryStart)
}

/** The name, the extra field and the comment follow the fixed part of a header. */
function endOfHeader(view: DataView, header: number): number {
  const nameLength = uint16(view, header + HEADER.nameLength)
  const extraLength = uint16(view, header + HEADER.extraLength)
  const commentLength = uint16(view, header + HEADER.commentLength)
  return header + HEADER.size + nameLength + extraLength + commentLength
}

// All numbers in a ZIP file are little-endian.
const uint16 = (view: DataView, offset: number): number => view.getUint16(offset, true)
const uint32 = (view: DataView, offset: number): number => view.getUint32(offset, true)

function extract(zip: Uint8Array, name: string, flags: number, checksum: number): Uint8Array {
  if (flags & ENCRYPTED) throw new Error('protected with a password: unpack it first')
  let content: Uint8Array | undefined
  let matches = 0
  try {
    // If several files have this name, only the first is unpacked.
    content = unzipSync(zip, { filter: (each) => each.name === name && matches++ === 0 })[name]
  } catch {
    throw new Error('damaged, or compressed with an unknown method')
  }
  if (!content || crc32(content) !== checksum) throw new Error('damaged')
  return content
}
