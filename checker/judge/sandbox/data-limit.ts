/** The memory limit of a sandboxed process that has no control group of its own: Linux's RLIMIT_DATA. */
import { readFileSync } from 'node:fs'
import { LIMITS } from './sandbox.ts'

/** Node's own threads and buffers, which are no heap. */
const NODE_BYTES = 64 * 1024 * 1024

/** The process must run the same Node as this one. */
export function dataLimitBytes(): number {
  return LIMITS.memoryBytes + NODE_BYTES + spaceForCode()
}

let codeBytes: number | undefined

/** In Node, half a gigabyte of addresses for compiled code is writable from the start. Linux counts it as data, used or not. */
function spaceForCode(): number {
  codeBytes ??= [...readFileSync('/proc/self/maps', 'utf8').matchAll(/^(\w+)-(\w+) rwxp/gm)]
    .map(([, from = '', to = '']) => Number.parseInt(to, 16) - Number.parseInt(from, 16))
    .reduce((sum, bytes) => sum + bytes, 0)
  return codeBytes
}
