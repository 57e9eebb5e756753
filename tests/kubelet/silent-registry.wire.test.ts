/**
 * A mock engine with the containerd image store has a local image, and its registry never answers.
 *
 * @module-tag own-process
 */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import Docker from 'dockerode'
import { expect, it, onTestFinished, vi } from 'vitest'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'
import { inTime } from '#testing/eventually.ts'

const LOGINS = ['alice', 'bob'].map((username) => ({ serverAddress: 'hub.test', username }))
const STORE = { DriverStatus: [['driver-type', 'io.containerd.snapshotter.v1']] }
const LOCAL_IMAGE = { Id: `sha256:${'a'.repeat(64)}`, RepoTags: ['hub.test/web:latest'], RepoDigests: [] }

it('gives up on the registry after ten seconds for all logins together, and keeps the local image', async () => {
  const limit = new AbortController()
  const timeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValue(limit.signal)
  vi.stubEnv('DOCKER_CONFIG', '/nowhere')
  const requests: string[] = []
  const server = createServer(({ url = '' }, response) => {
    requests.push(url.split('/')[1]!)
    if (url.startsWith('/distribution/')) return limit.abort()
    response.setHeader('content-type', 'application/json')
    response.end(JSON.stringify(url === '/info' ? STORE : LOCAL_IMAGE))
  })
  onTestFinished(() => {
    server.close().closeAllConnections()
    vi.unstubAllEnvs()
    timeout.mockRestore()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const docker = new Docker({ host: '127.0.0.1', port: (server.address() as AddressInfo).port })

  await inTime(connectDocker(docker).pullImage('hub.test/web:latest', LOGINS), 'the end of the pull')
  expect(requests).toEqual(['info', 'images', 'distribution'])
  expect(timeout.mock.calls).toEqual([[10_000]])
})
