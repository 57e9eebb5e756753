/** How much memory the kit can count on. */
import { freemem, totalmem } from 'node:os'

/**
 * In a container, it is at most the container's limit. macOS does not count its caches as free, so it always seems to be full.
 * There, we assume half of all memory.
 */
export function availableMemoryBytes(): number {
  return process.platform === 'darwin'
    ? totalmem() / 2
    : Math.min(freemem(), process.constrainedMemory() || Number.POSITIVE_INFINITY)
}
