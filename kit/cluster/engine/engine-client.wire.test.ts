import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import Dockerode from 'dockerode'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createEngineClient } from './engine-client.ts'
import { obstacleToInstalling, refusalOf } from './ensure-docker-engine.ts'

/** An engine that answers only when the test does. Timers stand still. */
async function silentEngine() {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => {
    vi.useRealTimers()
    server.closeAllConnections()
    server.close()
  })
  const { port } = server.address() as AddressInfo
  return {
    docker: createEngineClient(new Dockerode({ protocol: 'http', host: '127.0.0.1', port })),
    nextRequest: async () => (await once(server, 'request'))[1] as ServerResponse,
  }
}

it('gives up on a request without an answer, names it, and closes its connection', async () => {
  const { docker, nextRequest } = await silentEngine()
  const removal = docker.getContainer('web').remove({ force: true })
  const refused = expect(removal).rejects.toThrow(
    /"DELETE \/containers\/web" got no answer within 120 seconds.*Restart/,
  )
  const closed = once(await nextRequest(), 'close')
  vi.advanceTimersByTime(120_000)
  await refused
  await closed

  const next = expect(docker.info()).rejects.toThrow('got no answer within 20 seconds')
  vi.advanceTimersByTime(20_000)
  await next
})

it('takes an engine that does not answer a ping for stuck, so that no second one is started', async () => {
  const { docker, nextRequest } = await silentEngine()
  const refusal = refusalOf(docker)
  await nextRequest()
  vi.advanceTimersByTime(20_000)
  expect(await refusal).toBe('stuck')
  expect(await obstacleToInstalling('stuck')).toContain('Restart the engine')
})

it('lets a container and a stream of events run for as long as they like', async () => {
  const { docker, nextRequest } = await silentEngine()
  const waiting = docker.getContainer('web').wait()
  const end = await nextRequest()
  const opening = docker.getEvents()
  const events = await nextRequest()
  events.flushHeaders()
  const stream = await opening
  vi.advanceTimersByTime(3_600_000)

  events.write('an event')
  expect(String(await once(stream, 'data'))).toBe('an event')
  end.end('{"StatusCode":0}')
  expect(await waiting).toEqual({ StatusCode: 0 })
})
