import { once } from 'node:events'
import { createServer } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { text } from 'node:stream/consumers'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { plainJson } from '#apiserver/given/http/negotiation.ts'
import { sendWatch } from '#apiserver/given/http/watch-answer.ts'
import { withKindsOf } from '#apiserver/given/kinds/registry.ts'
import type { WatchStreamEvent } from '#kit/contracts/apiserver.ts'

const [row] = withKindsOf([])
const event = (name: string): WatchStreamEvent => ({ type: 'ADDED', object: { metadata: { name } } })

it('A watch sends the events that it has at the same time in one piece', async () => {
  const events = (async function* () {
    yield* ['a', 'b'].map(event)
    await nextTurn()
    yield event('c')
  })()
  const server = createServer((request, response) => {
    const watch = { kind: 'watch', row: row!, events, stop() {} } as const
    void sendWatch({ request, response }, watch, { representation: plainJson, includeObject: undefined })
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1')
  client.write('GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n')

  const pieces = (await text(client)).split('\r\n').filter((line) => line.startsWith('{'))
  expect(pieces.map((piece) => piece.match(/(?<="name":")./g))).toEqual([['a', 'b'], ['c']])
})
