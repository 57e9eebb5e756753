/** The part of `node:buffer` that the components use. The kubelet needs `isUtf8` for variables from a Secret. */

export const { Buffer } = globalThis

export function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes)
    return true
  } catch {
    return false
  }
}
