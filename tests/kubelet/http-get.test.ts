/** HTTP requests of probes and lifecycle hooks, against a server on this machine. */
import { createServer, type IncomingHttpHeaders } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { joinHostPort } from '#kit/api/ip-address.ts'
import type { Container } from '#kit/api/objects.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { createFakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { httpGet } from '#kubelet/given/probes/http-get.ts'
import { askOnce } from '#kubelet/given/probes/probe-questions.ts'

const REDIRECTS: Readonly<Record<string, string>> = {
  '/to-login': '/login',
  '/to-ready': 'ready',
  '/loop': '/loop',
  '/elsewhere': 'http://localhost/',
}
const asked: { url: string | undefined; headers: IncomingHttpHeaders; rawHeaders: string[] }[] = []
const server = createServer(({ url, headers, rawHeaders }, response) => {
  asked.push({ url, headers, rawHeaders })
  const location = REDIRECTS[url ?? '']
  if (location) response.writeHead(302, { location }).end()
  else if (url !== '/silent') response.writeHead(url === '/ready' ? 204 : 500).end()
})
let port = 0
const container = (): Container => ({ name: 'web', ports: [{ name: 'http', containerPort: port }] })
const about = { podIp: '127.0.0.1', userAgent: 'kube-lifecycle', timeoutMs: 60_000 }

beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  port = (server.address() as AddressInfo).port
})
afterAll(() => server.close())

it('finds a port by its name, and sends the headers that are given', async () => {
  const action = { port: 'http', path: 'ready', httpHeaders: [{ name: 'X-From', value: 'me' }] }
  expect(await httpGet({ ...about, action, container: container() })).toBe(204)
  expect(asked.at(-1)).toMatchObject({
    url: '/ready',
    headers: { 'user-agent': 'kube-lifecycle/1.37', 'x-from': 'me', accept: '*/*' },
  })
  expect(await httpGet({ ...about, action: { port }, container: container() })).toBe(500)
})

it.each([
  ['all values of a name', ['X-Tag: a', 'x-tag: b', 'X-Tag: a'], 'X-Tag', ['a', 'b', 'a']],
  ['all values of Accept, and not the default', ['accept: a/b', 'Accept: c/d'], 'Accept', ['a/b', 'c/d']],
  ['no Accept if it is empty', ['Accept: '], 'Accept', []],
  ['no User-Agent if it is empty', ['User-Agent: '], 'User-Agent', []],
  ['the first User-Agent', ['user-agent: one', 'User-Agent: two'], 'User-Agent', ['one']],
  ['the first Host', ['Host: one.example', 'Host: two.example'], 'Host', ['one.example']],
])('sends %s', async (_what, lines, name, values) => {
  const httpHeaders = lines.map((line) => line.split(': ')).map(([name = '', value = '']) => ({ name, value }))
  await httpGet({ ...about, action: { port, httpHeaders }, container: container() })
  const { rawHeaders } = asked.at(-1)!
  expect(rawHeaders.filter((_, index) => rawHeaders[index - 1] === name)).toEqual(values)
})

it('fails with the address that did not answer', async () => {
  const unused = await freePort()
  await expect(httpGet({ ...about, action: { port: unused }, container: container() })).rejects.toThrow(
    `Get "http://127.0.0.1:${unused}/": dial tcp 127.0.0.1:${unused}: connect: connection refused`,
  )
})

it.each([
  ['/to-login', 'HTTP probe failed with statuscode: 500', []],
  ['/to-ready', undefined, []],
  ['/loop', expect.stringContaining('stopped after 10 redirects'), []],
  ['/elsewhere', undefined, ['Probe terminated redirects']],
])('a probe of %s follows redirects only on the same host', async (path, failure, expectedWarnings) => {
  const runtime = { ...createFakeRuntime(), hasNoNetwork: false }
  const probe = { httpGet: { port, path }, timeoutSeconds: 60 }
  const warnings: string[] = []
  expect(await askOnce(runtime, probe, container(), 'id', about.podIp, (text) => warnings.push(text))).toEqual(failure)
  expect(warnings).toEqual(expectedWarnings)
})

it('gives up on a server that does not answer', async () => {
  const question = { ...about, timeoutMs: 20, action: { port, path: '/silent' }, container: container() }
  await expect(httpGet(question)).rejects.toThrow(
    'context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
  )
})

it('writes IPv6 addresses in brackets', () => {
  expect([joinHostPort('fd00::5', 80), joinHostPort('10.0.0.5', 80)]).toEqual(['[fd00::5]:80', '10.0.0.5:80'])
})
