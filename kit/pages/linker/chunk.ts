/**
 * Modules as a script: a page that was opened as a file may load scripts, but no other data. The texts are compressed,
 * so the site fits on any stick, and a search in its files finds no answers.
 */

/** The texts of a chunk by name. @param json as `unpackText` returns it */
export function parseChunk(json: string): ReadonlyMap<string, string> {
  return new Map(Object.entries(JSON.parse(json) as Record<string, string>))
}

/**
 * Unpacks a chunk, data or a shared link. The browser compares the checksum, so it notices a damaged link. Rejects with
 * a RangeError as soon as the text is longer than `maxBytes`.
 *
 * Call it only in the page. If a Worker is ended while it pipes a stream, Chromium can crash with the whole tab.
 */
export async function unpackText(packed: string, maxBytes = Number.POSITIVE_INFINITY): Promise<string> {
  const bytes = decodeBase64(packed)
  let size = 0
  const limit = new TransformStream<Uint8Array, Uint8Array>({
    transform(piece, output) {
      size += piece.length
      if (size > maxBytes) throw new RangeError(`The text is longer than ${maxBytes} bytes.`)
      output.enqueue(piece)
    },
  })
  const stream = new Response(bytes).body!.pipeThrough(new DecompressionStream('gzip')).pipeThrough(limit)
  return new Response(stream).text().catch((error: unknown) => {
    // Browsers replace the error of a stream by one of their own.
    throw size > maxBytes ? new RangeError(`The text is longer than ${maxBytes} bytes.`) : error
  })
}

/** `Uint8Array.from` takes many times as long, and every run of a step's tests waits for this. */
function decodeBase64(text: string): Uint8Array<ArrayBuffer> {
  const characters = atob(text)
  const bytes = new Uint8Array(characters.length)
  for (let at = 0; at < bytes.length; at++) bytes[at] = characters.charCodeAt(at)
  return bytes
}

/** For the browser; a build uses zlib. */
export async function packText(text: string): Promise<string> {
  const stream = new Response(text).body!.pipeThrough(new CompressionStream('gzip'))
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer())
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
}
