import { describe, expect, it } from 'vitest'
import type { KeyEvent, KeyValue, WatchResponse } from '#etcd/given/mvcc/types.ts'
import { encodingEventsOnce } from '#etcd/given/server/watch-service.ts'
import { serviceDefinition } from '#kit/etcd-api/services.ts'

const { responseSerialize, responseDeserialize } = serviceDefinition('Watch', 'byte-string').Watch!

const version = (value: string): KeyValue => ({
  key: 'k\xff',
  value,
  createRevision: 2,
  modRevision: 3,
  version: 2,
  lease: '0',
})
const header = { clusterId: '1', memberId: '18446744073709551615', revision: 3, raftTerm: 2 }
const response = (watchId: number, events: readonly KeyEvent[]): WatchResponse => ({
  header,
  watchId,
  created: false,
  canceled: false,
  compactRevision: 0,
  cancelReason: '',
  fragment: false,
  events: [...events],
})

describe('Responses of watches', () => {
  const encoded: Partial<WatchResponse>[] = []
  const encode = encodingEventsOnce((message) => {
    encoded.push(message)
    return responseSerialize(message)
  })
  const sent = (message: WatchResponse) => responseDeserialize(encode(message))

  it('have the same content as if they were encoded as a whole', () => {
    const kv = version('new')
    const events: KeyEvent[] = [
      { type: 'PUT', kv },
      { type: 'PUT', kv, prevKv: version('old') },
      { type: 'DELETE', kv: version('') },
    ]
    for (const message of [response(1, events), response(2, events.slice(1)), response(0, [])]) {
      expect(sent(message)).toEqual(responseDeserialize(responseSerialize(message)))
    }
  })

  it('share the encoded events, which are forgotten when they are too many', () => {
    const events = Array.from({ length: 5 }, (): KeyEvent => ({ type: 'PUT', kv: version('x'.repeat(1 << 20)) }))
    const eventsEncodedFor = (message: WatchResponse) => {
      encoded.length = 0
      encode(message)
      return encoded.filter((part) => part.events).length
    }
    expect(eventsEncodedFor(response(1, events.slice(0, 2)))).toBe(2)
    expect(eventsEncodedFor(response(2, events.slice(0, 2)))).toBe(0)
    expect(eventsEncodedFor(response(1, events.slice(2)))).toBe(3)
    expect(eventsEncodedFor(response(2, events.slice(0, 1)))).toBe(1)
  })
})
