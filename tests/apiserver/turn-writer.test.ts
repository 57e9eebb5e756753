import type { ServerResponse } from 'node:http'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { TurnWriter } from '#apiserver/given/http/turn-writer.ts'

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }))
afterEach(() => void vi.useRealTimers())

/** A hundred watches, and the writes that each client has got. */
function startWatches() {
  const writes = Array.from({ length: 100 }, (): string[] => [])
  const writers = writes.map(
    (own) => new TurnWriter({ write: (text: string) => own.push(text) } as unknown as ServerResponse),
  )
  return {
    writes,
    send: (event: string) => writers.map((writer) => writer.write(event)),
    served: () => writes.filter((own) => own.length > 0).length,
  }
}

it('lets other work run between the writes to many watchers, and joins the events of those that wait', async () => {
  const { writes, send, served } = startWatches()
  send('a')
  await nextTurn()
  expect(served()).toBeGreaterThan(0)
  expect(served()).toBeLessThan(50)

  send('b')
  for (const _ of writes) await nextTurn()
  expect(writes[0]).toEqual(['a', 'b'])
  expect(writes.at(-1)).toEqual(['ab'])
  expect(new Set(writes.map((own) => own.join('')))).toEqual(new Set(['ab']))
})

it('writes to all watchers at once if a busy server has kept them waiting', async () => {
  const { send, served } = startWatches()
  send('a')
  vi.advanceTimersByTime(200)
  await nextTurn()
  expect(served()).toBe(100)
})
