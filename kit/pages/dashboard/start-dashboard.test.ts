/** The dashboard as a client of an API server, with a server of its own that only its page can use. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { resources } from '#kit/api/resources.ts'
import { yamlText } from '#kit/yaml.ts'
import { type StartedServer, startServer } from '#tests/apiserver/testing/start-server.ts'
import type { ClusterView } from './cluster-view.ts'
import type { PageRequest } from './page-requests.ts'
import type { DashboardServer } from './server.ts'
import { startDashboard } from './start-dashboard.ts'

const POD = { resource: 'pods', namespace: 'default', name: 'web-1' } as const
const folder = mkdtempSync(join(tmpdir(), 'dashboard-'))
let api: StartedServer
let dashboard: DashboardServer

beforeAll(async () => {
  api = await startServer()
  // There is no controller that creates it.
  await api.client.create(resources.serviceAccounts, { metadata: { name: 'default', namespace: 'default' } })
  const kubeconfig = join(folder, 'kubeconfig')
  const context = { name: 'sim', context: { cluster: 'sim', user: 'sim' } }
  const cluster = { name: 'sim', cluster: { server: api.url } }
  const users = [{ name: 'sim', user: { token: 'admin' } }]
  writeFileSync(kubeconfig, yamlText({ 'current-context': 'sim', contexts: [context], clusters: [cluster], users }))
  dashboard = await startDashboard({ name: 'sim', kubeconfig, port: 0 })
})
afterAll(async () => {
  await dashboard?.stop()
  await api?.stop()
  rmSync(folder, { recursive: true, force: true })
})

function at(path: string): URL {
  const { origin, searchParams } = new URL(dashboard.address)
  return new URL(`${path}?${searchParams}`, origin)
}

function ask(body: PageRequest | object): Promise<Response> {
  return fetch(at('/ask'), { method: 'POST', body: JSON.stringify(body) })
}

/** Reads what the server sends until the view is as wanted. */
async function until(isWanted: (view: ClusterView) => boolean): Promise<void> {
  const { body } = await fetch(at('/changes'))
  let text = ''
  for await (const chunk of body!.pipeThrough(new TextDecoderStream())) {
    const events = (text + chunk).split('\n\n')
    text = events.pop()!
    if (events.some((event) => isWanted(JSON.parse(event.slice('data: '.length))))) return
  }
}

it('shows pods as they come and go', async () => {
  const spec = { nodeName: 'node-1', containers: [{ name: 'web', image: 'web' }] }
  await api.client.create(resources.pods, { metadata: { name: 'web-1', namespace: 'default' }, spec })
  await until(({ pods }) => pods.some(({ name, node }) => name === 'web-1' && node === 'node-1'))
  expect(await (await ask({ do: 'details', ...POD })).json()).toMatchObject({
    containers: ['web'],
    text: expect.stringContaining('name: web-1'),
  })
  expect((await ask({ do: 'delete', ...POD })).status).toBe(200)
  expect(await api.client.get(resources.pods, POD)).toHaveProperty('metadata.deletionTimestamp')
})

it('shows the Events of a pod, but not those of an earlier pod with its name', async () => {
  const { uid } = (await api.client.get(resources.pods, POD)).metadata
  for (const [reason, ofUid] of Object.entries({ Killing: 'earlier', Started: uid })) {
    const metadata = { namespace: 'default', name: reason.toLowerCase() }
    const involvedObject = { kind: 'Pod', namespace: 'default', name: POD.name, uid: ofUid }
    await api.client.create(resources.coreEvents, { metadata, involvedObject, reason })
  }
  expect(await (await ask({ do: 'details', ...POD })).json()).toMatchObject({ events: [{ reason: 'Started' }] })
})

it('advises another port if its own is in use', async () => {
  const options = { name: 'sim', kubeconfig: join(folder, 'kubeconfig'), port: Number(at('/').port) }
  await expect(startDashboard(options)).rejects.toThrow(/^Port \d+ is in use\. Choose another one with --port/)
})

it('says what went wrong', async () => {
  const missing = await ask({ do: 'details', ...POD, name: 'web-2' })
  expect([missing.status, await missing.text()]).toEqual([404, expect.stringContaining('web-2')])
  expect((await ask({ do: 'delete', resource: 'nodes', namespace: '', name: 'node-1' })).status).toBe(400)
  const kill = await ask({ do: 'kill', component: 'kube-scheduler' })
  expect(await kill.text()).toContain('another machine')
  expect((await fetch(at('/ask'), { method: 'POST', body: 'x'.repeat(20_000) })).status).toBe(400)
  expect((await fetch(at('/secret'))).status).toBe(404)
})

it('answers only its own page', async () => {
  const codeWith = (headers: Record<string, string>, url = at('/')) =>
    new Promise((resolve, reject) => {
      request(url, { headers }, (response) => resolve(response.resume().statusCode))
        .on('error', reject)
        .end()
    })
  expect(await codeWith({})).toBe(200)
  expect(await codeWith({}, new URL('/', at('/')))).toBe(401)
  expect(await codeWith({ host: 'evil.example' })).toBe(421)
  expect(await codeWith({ origin: 'https://evil.example' })).toBe(403)
})
