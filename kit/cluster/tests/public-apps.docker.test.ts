/**
 * The shapes of three applications that many people try first: the Guestbook, the Voting App, and WordPress with its database. Small
 * programs stand in for theirs. They find each other by name, and keep their data in claims.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag not-sampled
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { askUntil } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'

const { up, down, kubectl, forget, directory } = createTestCluster(`public-apps-${process.pid}`)

/** Keeps what it is sent in /data, or asks the program named in NEXT. */
const PROGRAM = `
const fs = require('node:fs')
const { NEXT, PORT } = process.env
const entries = () => (fs.existsSync('/data/entries') ? fs.readFileSync('/data/entries', 'utf8') : '')
require('node:http').createServer(async ({ method, url }, response) => {
  if (NEXT) return response.end(await fetch('http://' + NEXT + url, { method }).then((answer) => answer.text(), String))
  if (method === 'POST') fs.appendFileSync('/data/entries', url)
  response.end(entries())
}).listen(PORT)`

interface Part {
  readonly name: string
  readonly port: number
  /** Whom it asks; without it, it has a claim and keeps the data. */
  readonly next?: string
  readonly replicas?: number
  readonly service?: object
}

const APPS: Readonly<Record<string, readonly Part[]>> = {
  guestbook: [
    { name: 'frontend', port: 80, next: 'redis-follower:6379', replicas: 3, service: { type: 'NodePort' } },
    { name: 'redis-follower', port: 6379, next: 'redis-leader:6379', replicas: 2 },
    { name: 'redis-leader', port: 6379 },
  ],
  'voting-app': [
    { name: 'vote', port: 80, next: 'redis.voting-app:6379', service: { type: 'NodePort' } },
    { name: 'redis', port: 6379, next: 'worker.voting-app.svc:8080' },
    { name: 'worker', port: 8080, next: 'db.voting-app.svc.cluster.local:5432' },
    { name: 'db', port: 5432 },
  ],
  wordpress: [
    { name: 'wordpress', port: 80, next: 'wordpress-mysql:3306', service: { type: 'LoadBalancer' } },
    { name: 'wordpress-mysql', port: 3306, service: { clusterIP: 'None' } },
  ],
}

function objectsOf({ name, port, next, replicas = 1, service }: Part): object[] {
  const labels = { app: name }
  const env = [{ name: 'PORT', value: `${port}` }, ...(next ? [{ name: 'NEXT', value: next }] : [])]
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: name } }]
  const volumeMounts = [{ name: 'data', mountPath: '/data' }]
  const readinessProbe = { tcpSocket: { port }, periodSeconds: 1 }
  const command = ['node', '-e', PROGRAM]
  const container = { name, image: 'brain-and-muscle/demo:1', command, env, readinessProbe }
  const withData = next ? { containers: [container] } : { containers: [{ ...container, volumeMounts }], volumes }
  const template = { metadata: { labels }, spec: { ...withData, terminationGracePeriodSeconds: 1 } }
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const deployment = { replicas, selector: { matchLabels: labels }, strategy: { type: 'Recreate' }, template }
  return [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { selector: labels, ports: [{ port }], ...service },
    },
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec: deployment },
    ...(next ? [] : [{ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name }, spec: claim }]),
  ]
}

describeWith(['docker', 'kubectl'], 'a public application', () => {
  beforeAll(up)
  afterAll(async () => {
    await down()
    forget()
  })

  it.each(Object.entries(APPS))('%s connects by name, and keeps its data', async (app, parts) => {
    const file = join(directory.root, `${app}.json`)
    writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: parts.flatMap(objectsOf) }))
    await kubectl('create', 'namespace', app)
    const inside = (...args: string[]) => kubectl('-n', app, ...args)
    await inside('apply', '-f', file)
    for (const { name } of parts) await inside('rollout', 'status', `deployment/${name}`, '--timeout=300s')
    const front = parts[0]!.name
    const store = parts.at(-1)!.name
    const nodeIp = await kubectl('get', 'node', 'node-1', '-o', 'jsonpath={.status.addresses[0].address}')
    const nodePort = await inside('get', 'service', front, '-o', 'jsonpath={.spec.ports[0].nodePort}')
    const ask = async (method: string, path: string) =>
      (await fetch(`http://${nodeIp}:${nodePort}${path}`, { method })).text()

    expect(
      await askUntil(
        () => ask('POST', '/hello'),
        (text) => text.startsWith('/hello'),
      ),
    ).toContain('/hello')
    await inside('delete', 'pod', '-l', `app=${store}`)
    await inside('rollout', 'status', `deployment/${store}`, '--timeout=300s')
    expect(
      await askUntil(
        () => ask('GET', '/'),
        (text) => text.startsWith('/hello'),
      ),
    ).toContain('/hello')
    await kubectl('delete', 'namespace', app)
  })
})
