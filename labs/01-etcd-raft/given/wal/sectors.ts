/**
 * The traces that an interrupted write leaves on a disk.
 *
 * A disk writes a *sector* of 512 bytes completely or not at all, and the unwritten part of a segment contains zeros.
 * So a crash can leave sectors of zeros in a record, but it never changes a single bit.
 * Source: etcd 3.5 `server/wal/decoder.go` (`isTornEntry`).
 */

export const SECTOR_BYTES = 512

/** Whether some sector of the file has only zeros in its part of the bytes from `start` up to, but without, `end`. */
export function hasBlankSector(file: Uint8Array, start: number, end: number): boolean {
  let from = start
  while (from < end) {
    const to = Math.min(end, from - (from % SECTOR_BYTES) + SECTOR_BYTES)
    if (file.subarray(from, to).every((byte) => byte === 0)) return true
    from = to
  }
  return false
}
