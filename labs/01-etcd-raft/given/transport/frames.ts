/** Frames on a byte stream: a length in 4 bytes, and then the content. */
import type { Socket } from 'node:net'
import { describeError } from '#kit/contracts/log.ts'

const MAX_FRAME_BYTES = 64 << 20

export function framed(payload: Uint8Array): Buffer {
  const frame = Buffer.allocUnsafe(4 + payload.length)
  frame.writeUInt32BE(payload.length, 0)
  frame.set(payload, 4)
  return frame
}

/** Divides the received bytes into frames. `refuse` is called if a frame is too long, or if `handle` throws. */
export function onFrames(socket: Socket, handle: (payload: Buffer) => void, refuse: (reason: string) => void): void {
  let chunks: Buffer[] = []
  let receivedBytes = 0
  /** The chunks are joined only when there are this many bytes. Otherwise, a large frame would be copied for each. */
  let neededBytes = 4
  socket.on('data', (chunk: Buffer) => {
    chunks.push(chunk)
    receivedBytes += chunk.length
    if (receivedBytes < neededBytes) return
    let rest = chunks.length === 1 ? chunk : Buffer.concat(chunks)
    neededBytes = 4
    try {
      while (rest.length >= 4) {
        const length = rest.readUInt32BE(0)
        if (length > MAX_FRAME_BYTES) return refuse(`a frame of ${length} bytes`)
        if (rest.length < 4 + length) {
          neededBytes = 4 + length
          break
        }
        const payload = rest.subarray(4, 4 + length)
        rest = rest.subarray(4 + length)
        handle(payload)
      }
    } catch (error) {
      refuse(describeError(error))
    }
    chunks = rest.length === 0 ? [] : [rest]
    receivedBytes = rest.length
  })
}
