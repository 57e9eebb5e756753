/** The kubelet's handling of a Docker Engine's answers. A simulated engine gives the rare ones. */
import { createServer, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import Docker from 'dockerode'
import { afterEach, expect, it } from 'vitest'
import { connectDocker, type DockerEngine } from '#kubelet/given/docker/docker-engine.ts'
import { logEntries, ROTATED_LOG } from '#kubelet/given/docker/docker-logs.ts'
import { withSharedParts } from '#kubelet/given/docker/docker-sandbox.ts'
import { readUsage } from '#kubelet/given/docker/docker-usage.ts'

const TIME = '2026-01-01T00:00:00.000000000Z'
const LATER = '2026-01-01T00:00:00.000000001Z'

let server: Server | undefined
afterEach(() => {
  server?.closeAllConnections()
  server?.close()
})

async function startEngine(answer: (path: string, response: ServerResponse) => void): Promise<DockerEngine> {
  server = createServer((request, response) => answer(request.url ?? '', response))
  await new Promise<void>((resolve) => server?.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  return connectDocker(new Docker({ protocol: 'http', host: '127.0.0.1', port }))
}

function frame(text: string): Buffer {
  const header = Buffer.from([1, 0, 0, 0, 0, 0, 0, 0])
  header.writeUInt32BE(Buffer.byteLength(text), 4)
  return Buffer.concat([header, Buffer.from(text)])
}

it('a log is streamed, so its length does not matter', async () => {
  const paths: string[] = []
  const engine = await startEngine((path, response) => {
    paths.push(path)
    // This log has no end.
    response.write(frame(`${TIME} first\n`))
  })
  const stop = new AbortController()
  for await (const entry of engine.logs('c1', { follow: false, tailLines: 10, tty: false }, stop.signal)) {
    expect(entry).toEqual({ stream: 'stdout', time: TIME, text: 'first\n' })
    break
  }
  stop.abort()
  expect(paths).toEqual(['/containers/c1/logs?stdout=true&stderr=true&timestamps=true&follow=false&tail=10'])
})

it('a long line on a terminal has no timestamps of Docker between its parts', async () => {
  const line = 'x'.repeat(40_000)
  const bytes = Buffer.from(`${line}\r\n`)
  const parts = [bytes.subarray(0, 16_384), bytes.subarray(16_384, 32_768), bytes.subarray(32_768)]
  const log = Buffer.concat([
    ...parts.flatMap((part) => [Buffer.from(`${TIME} `), part]),
    Buffer.from(`${LATER} next\r\n`),
  ])
  // However the network cuts it.
  const chunks = Array.from({ length: Math.ceil(log.length / 1000) }, (_, i) => log.subarray(i * 1000, (i + 1) * 1000))
  const texts: string[] = []
  for await (const { time, text } of logEntries(chunks, true)) {
    expect(time).toBe(text === 'next\r\n' ? LATER : TIME)
    texts.push(text)
  }
  expect(texts).toHaveLength(4)
  expect(texts.join('')).toBe(`${line}\r\nnext\r\n`)
})

it('a container that ends during the measurement is left out, and the others are measured', async () => {
  const usage = { cpu_stats: { cpu_usage: { total_usage: 5 } }, memory_stats: { usage: 7 } }
  const Labels = { 'io.kubernetes.docker.type': 'container', 'io.kubernetes.container.name': 'main' }
  const engine = await startEngine((path, response) => {
    response.setHeader('Content-Type', 'application/json')
    if (path.includes('size=true')) response.end(JSON.stringify([{ Id: 'running', SizeRw: 9 }]))
    else if (path.startsWith('/containers/json')) {
      const running = ['ending', 'running'].map((Id) => ({ Id, Created: 1, State: 'running', Labels }))
      response.end(JSON.stringify(running))
    } else response.end(JSON.stringify(path.includes('ending') ? {} : { read: TIME, ...usage }))
  })
  const { containers } = await readUsage(engine, {}, undefined)
  expect(containers).toEqual([
    {
      id: 'running',
      labels: Labels,
      startedAtMs: 1000,
      atMs: Date.parse(TIME),
      cpuNanoseconds: 5,
      workingSetBytes: 7,
      writtenBytes: expect.any(Function),
    },
  ])
  expect(await containers[0]?.writtenBytes?.()).toBe(9)
})

it('an attach has no body, which the container could read as input', async () => {
  const engine = await startEngine((_, response) => response.end(JSON.stringify({ Config: {} })))
  const requests: unknown[] = []
  server?.on('upgrade', ({ url, headers }, socket) => {
    requests.push([url, headers['content-length']])
    socket.end('HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n')
  })
  const streams = await engine.attach('c1', { stdin: true, stdout: true, stderr: false, tty: false })
  streams.close()
  expect(requests).toEqual([
    [expect.stringContaining('/c1/attach?stream=true&stdin=true&stdout=true&stderr=false'), '0'],
  ])
})

it.each([
  ['Podman Engine', 'container:sandbox', 'web'],
  ['Podman Engine', 'bridge', undefined],
  ['Engine', 'container:sandbox', undefined],
])('with "%s", a container in the network %s is given the hostname %s', async (Name, NetworkMode, Hostname) => {
  let created: unknown
  const engine = await startEngine(async (path, response) => {
    if (path.startsWith('/containers/create')) created = await json(response.req)
    response.end(JSON.stringify({ Id: 'c1', Components: [{ Name }], Config: { Hostname: 'web' } }))
  })
  await engine.createContainer('main', { HostConfig: { NetworkMode } })
  expect(created).toEqual({
    name: 'main',
    Hostname,
    HostConfig: { NetworkMode, LogConfig: ROTATED_LOG },
    Healthcheck: { Test: ['NONE'] },
  })
})

it('with Podman, a volume with options is created before its container, and removed after it', async () => {
  const volumes = new Map<string, unknown>()
  let mounted = ''
  const engine = await startEngine(async (path, response) => {
    if (path.startsWith('/volumes/create')) {
      const { Name, DriverOpts } = (await json(response.req)) as Docker.VolumeCreateOptions
      volumes.set(Name!, DriverOpts)
    } else if (path.startsWith('/containers/create')) {
      mounted = ((await json(response.req)) as Docker.ContainerCreateOptions).HostConfig!.Mounts![0]!.Source
    } else if (response.req.method === 'DELETE') {
      volumes.delete(path.split(/[/?]/)[2]!)
      response.statusCode = 204
    }
    response.end(JSON.stringify({ Id: 'c1', Components: [{ Name: 'Podman Engine' }], Mounts: [{ Name: mounted }] }))
  })
  const body = withSharedParts({}, { memoryVolumes: [{ hostPath: '/cache' }] } as never)
  const id = await engine.createContainer('sandbox', body)
  expect(volumes.get(mounted)).toMatchObject({ type: 'tmpfs', o: 'mode=0777' })
  await engine.removeContainer(id)
  expect(volumes.size).toBe(0)
})

it('a taken name gives 409, even if the engine answers 500', async () => {
  const message = 'creating container storage: the container name "main" is already in use by c1'
  const engine = await startEngine((path, response) => {
    if (path.startsWith('/containers/create')) response.writeHead(500).end(JSON.stringify({ message }))
    else response.end(JSON.stringify({ Id: 'c1', Components: [{ Name: 'Podman Engine' }], Config: { Labels: {} } }))
  })
  await expect(engine.createContainer('main', {})).rejects.toMatchObject({ statusCode: 409, message })
})
