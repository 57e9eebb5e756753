import type { Socket } from 'node:net'
import { PassThrough } from 'node:stream'
import { expect, it, onTestFinished, vi } from 'vitest'
import { framed, onFrames } from '#etcd/given/transport/frames.ts'

function receive(payloads: readonly Buffer[], chunkBytes: number): Buffer[] {
  const socket = new PassThrough()
  const received: Buffer[] = []
  onFrames(socket as unknown as Socket, (payload) => received.push(payload), expect.unreachable)
  const bytes = Buffer.from(payloads.map((payload) => framed(payload).toString('latin1')).join(''), 'latin1')
  for (let at = 0; at < bytes.length; at += chunkBytes) socket.emit('data', bytes.subarray(at, at + chunkBytes))
  return received
}

it.each([1, 3, 5, 100])('finds the frames in chunks of %i bytes', (chunkBytes) => {
  const payloads = ['first', '', 'a longer one'].map((text) => Buffer.from(text))
  expect(receive(payloads, chunkBytes)).toEqual(payloads)
})

it('copies a large frame once, and not for each of its chunks', () => {
  const concat = vi.spyOn(Buffer, 'concat')
  onTestFinished(() => concat.mockRestore())
  expect(receive([Buffer.alloc(1 << 20)], 16_384)).toHaveLength(1)
  expect(concat).toHaveBeenCalledTimes(1)
})
