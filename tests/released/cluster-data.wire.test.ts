/**
 * This version opens all data of the first release.
 *
 * `cluster-data-7e68a58.tar.gz` was made in a clone of that commit: `npm start -- --name released --runtime fake --nodes 1
 * --etcd-members 1`, a Deployment with two pods, a Service, a ConfigMap and a Secret made with kubectl, `npm run cluster -- down`. It is
 * `.cluster/released` without logs and programs. `objects.txt` in it lists all objects that kubectl found, except those that come and
 * go: events, leases and measurements. The keys in it belong to nothing else.
 */
import { execFileSync } from 'node:child_process'
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { get } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { type Cluster, createCluster } from '#cluster/boot/boot.ts'
import { type CertificateAndKey, loadAuthority } from '#cluster/certificates/pki.ts'
import type { ClusterLayout } from '#cluster/network/layout.ts'
import type { ConfigMap } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { createEtcdClient } from '#kit/etcd-api/client.ts'

let base: string
let cluster: Cluster
let client: ApiClient

beforeAll(async () => {
  base = mkdtempSync(join(tmpdir(), 'released-data-'))
  mkdirSync(join(base, '.cluster'))
  const archive = join(import.meta.dirname, 'cluster-data-7e68a58.tar.gz')
  execFileSync('tar', ['-xzf', archive, '-C', join(base, '.cluster')])
  copyFileSync(join(base, '.cluster/released/kubeconfig'), join(base, 'old-kubeconfig'))
  vi.spyOn(console, 'error').mockImplementation(() => {})
  cluster = createCluster({ name: 'released', base, nodes: 1, etcdMembers: 1, runtime: 'fake', inProcess: true })
  const result = await cluster.start()
  if (!result.ready) throw new Error(result.diagnosis.cause)
  client = createApiClient(loadKubeconfig(cluster.directory.kubeconfig))
})

afterAll(async () => {
  await cluster?.stop()
  vi.restoreAllMocks()
  rmSync(base, { recursive: true, force: true })
})

/** `apps/v1 deployments shop/web <uid>` */
async function linesOf(type: string): Promise<string[]> {
  const [apiVersion = '', plural = ''] = type.split(' ')
  const [version = '', group = ''] = apiVersion.split('/').reverse()
  const { items } = await client.list({ ...resources.pods, group, version, plural })
  return items.map(({ metadata: { namespace, name, uid } }) =>
    [type, namespace ? `${namespace}/${name}` : name, uid].join(' '),
  )
}

describe('a cluster of the first release', () => {
  it('starts in this version with all its objects', async () => {
    const stored = readFileSync(join(cluster.directory.root, 'objects.txt'), 'utf8').trim().split('\n')
    const types = [...new Set(stored.map((line) => line.split(' ').slice(0, 2).join(' ')))]
    const found = new Set((await Promise.all(types.map(linesOf))).flat())
    expect(stored).toHaveLength(200)
    expect(stored.filter((line) => !found.has(line))).toEqual([])
  })

  it('has objects with the same content', async () => {
    const settings = await client.get<ConfigMap>(resources.configMaps, { namespace: 'shop', name: 'settings' })
    expect(settings.data).toEqual({ colour: 'green', size: '7' })
  })

  it('still knows a kubeconfig that was copied before', async () => {
    const { server } = loadKubeconfig(cluster.directory.kubeconfig)
    const old = createApiClient({ ...loadKubeconfig(join(base, 'old-kubeconfig')), server })
    onTestFinished(() => old.close())
    expect((await old.list(resources.nodes)).items).toHaveLength(1)
  })
})

describe('a certificate that the cluster has signed for a user', () => {
  const pki = (file: string) => readFileSync(join(cluster.directory.pki, file), 'utf8')
  const certificateFor = async (commonName: string): Promise<CertificateAndKey> => {
    const authority = await loadAuthority({ cert: pki('ca.crt'), key: pki('ca.key') })
    return authority.issue({ commonName, usages: ['client'] })
  }

  it('does not open etcd', async () => {
    const layout: ClusterLayout = JSON.parse(readFileSync(cluster.directory.layoutFile, 'utf8'))
    const endpoints = layout.etcdMembers.map(({ clientPort }) => `https://127.0.0.1:${clientPort}`)
    const keyCount = async ({ cert, key }: CertificateAndKey, timeoutMs: number) => {
      const etcd = createEtcdClient({ endpoints, tls: { ca: pki('etcd-ca.crt'), cert, key }, timeoutMs })
      onTestFinished(() => etcd.close())
      return Number((await etcd.range({ key: Buffer.from('/registry/'), rangeEnd: Buffer.from('/registry0') })).count)
    }
    const own = { cert: pki('apiserver-etcd-client.crt'), key: pki('apiserver-etcd-client.key') }
    expect(await keyCount(own, 200_000)).toBeGreaterThan(0)
    // A refused client keeps trying until its timeout.
    await expect(keyCount(await certificateFor('mallory'), 1_000)).rejects.toThrow()
  })

  it('does not speak for other users as a front proxy', async () => {
    const { server } = loadKubeconfig(cluster.directory.kubeconfig)
    const headers = { 'X-Remote-User': 'kubernetes-admin', 'X-Remote-Group': 'system:masters' }
    const options = { ...(await certificateFor('front-proxy-client')), ca: pki('ca.crt'), headers, agent: false }
    const answer = await new Promise<string>((resolve, reject) => {
      const request = get(`${server}/api/v1/secrets`, options, async (response) => resolve(await text(response)))
      request.on('error', reject)
    })
    expect(JSON.parse(answer).message).toContain('User "front-proxy-client" cannot list resource "secrets"')
  })
})
