/** The one way from the bytes of a user's file to its text. */
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js'

/**
 * Decodes UTF-8, or UTF-16 if a byte-order mark says so (WHATWG Encoding, "decode"). An invalid byte becomes U+FFFD, so
 * a source file with a stray byte in a comment still runs. For a file in which each letter counts, use `decodeValidText`.
 */
export function decodeText(bytes: Uint8Array): string {
  return legacyHookDecode(bytes)
}
