/**
 * Upstream's own programs in the place of ours: its scheduler and controllers on our API server, and ours on its API server.
 * Pods only pretend to run.
 *
 * The programs are taken from the PATH. Nothing installs them, so these tests are skipped where they are not.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { BindingObject, RoleObject } from '#apiserver/auth/role-objects.ts'
import { freePort, type RealEtcd, startRealEtcd } from '#kit/etcd-api/real-etcd.ts'
import { askUntil, eventually } from '#testing/eventually.ts'
import { missingTools, skipWithout, type Tool } from '#testing/tools.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'
import { programFile } from '../components/bundle-programs.ts'
import type { Program } from '../components/components.ts'

vi.setConfig({ testTimeout: 600_000, hookTimeout: 600_000 })

const NEEDED: Tool[] = ['kubectl', 'etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']

describe('real components', skipWithout(missingTools(NEEDED)), () => {
  const name = `real-${process.pid}`
  const leftOut = 'kube-scheduler,kube-controller-manager,cloud-controller-manager,cluster-dns,kube-proxy'
  const cluster = createTestCluster(name, () => [
    '--runtime',
    'fake',
    '--nodes',
    '1',
    '--etcd-members',
    '1',
    '--without',
    leftOut,
  ])
  const { pki } = cluster.directory
  const ofPki = (file: string) => join(pki, file)
  const signing = [
    '--root-ca-file',
    ofPki('ca.crt'),
    '--use-service-account-credentials=true',
    '--cluster-signing-cert-file',
    ofPki('ca.crt'),
    '--cluster-signing-key-file',
    ofPki('ca.key'),
    '--service-account-private-key-file',
    ofPki('service-account.key'),
  ]
  const running: ChildProcess[] = []
  const start = (program: string, ...args: string[]) => {
    running.push(spawn(program, args, { stdio: 'ignore' }))
  }
  const stopAll = async () => {
    for (const child of running.splice(0).reverse()) {
      if (child.exitCode !== null || child.signalCode !== null) continue
      const ended = once(child, 'exit')
      child.kill('SIGTERM')
      await ended
    }
  }

  beforeAll(() => cluster.up())
  afterAll(async () => {
    await stopAll()
    await cluster.down()
    cluster.forget()
  })

  it('kube-scheduler and kube-controller-manager work on our API server', async () => {
    // Their own servers, for metrics, are not needed.
    const quiet = ['--secure-port=0', '--leader-elect=false']
    start('kube-scheduler', '--kubeconfig', ofPki('kube-scheduler.kubeconfig'), ...quiet)
    start('kube-controller-manager', '--kubeconfig', ofPki('kube-controller-manager.kubeconfig'), ...signing, ...quiet)
    await tryWorkloads(cluster.directory.kubeconfig)
    await stopAll()
  })

  describe('kube-apiserver', () => {
    let etcd: RealEtcd | undefined
    let port = 0
    /** The same identities at the other server. */
    const kubeconfig = (file: string) => {
      const text = readFileSync(file, 'utf8').replace(/server: .*/, `server: https://127.0.0.1:${port}`)
      const copy = join(cluster.directory.root, 'upstream', file.slice(file.lastIndexOf('/') + 1))
      mkdirSync(join(copy, '..'), { recursive: true })
      writeFileSync(copy, text, { mode: 0o600 })
      return copy
    }
    /** As the cluster starts them. */
    const startOurs = (program: Program, ...flags: string[]) =>
      start(process.execPath, programFile(cluster.directory, program), ...flags)

    beforeAll(async () => {
      etcd = await startRealEtcd()
      port = await freePort()
    })
    afterAll(async () => {
      await stopAll()
      await etcd?.stop()
    })

    it('has our scheduler, controllers and kubelet as its clients', async () => {
      start(
        'kube-apiserver',
        ...['--etcd-servers', etcd?.endpoint ?? '', '--bind-address=127.0.0.1', `--secure-port=${port}`],
        ...['--advertise-address=127.0.0.1', '--endpoint-reconciler-type=none'],
        ...['--tls-cert-file', ofPki('apiserver.crt'), '--tls-private-key-file', ofPki('apiserver.key')],
        ...['--client-ca-file', ofPki('ca.crt'), '--authorization-mode=Node,RBAC'],
        ...['--service-cluster-ip-range=10.96.0.0/16', '--service-account-issuer=https://kubernetes.default.svc'],
        ...['--service-account-key-file', ofPki('service-account.pub')],
        ...['--service-account-signing-key-file', ofPki('service-account.key')],
      )
      const admin = kubeconfig(cluster.directory.kubeconfig)
      await eventually(() => kubectl(admin, 'get', '--raw', '/readyz'))
      const scheduler = kubeconfig(ofPki('kube-scheduler.kubeconfig'))
      // As users do.
      const run = ['cli/start.mjs', 'cluster', 'run']
      start(process.execPath, ...run, 'kube-scheduler', '--kubeconfig', scheduler)
      const manager = kubeconfig(ofPki('kube-controller-manager.kubeconfig'))
      startOurs('kube-controller-manager', '--kubeconfig', manager, '--leader-elect=false', ...signing)
      startOurs(
        'kubelet',
        ...['--kubeconfig', kubeconfig(ofPki('kubelet-node-1.kubeconfig')), '--hostname-override', 'node-1'],
        ...[
          '--runtime',
          'fake',
          '--node-ip',
          '127.0.0.1',
          '--pod-cidr',
          '10.244.1.0/24',
          '--port',
          `${await freePort()}`,
        ],
        ...['--tls-cert-file', ofPki('kubelet-node-1-serving.crt'), '--client-ca-file', ofPki('ca.crt')],
        ...['--tls-private-key-file', ofPki('kubelet-node-1-serving.key')],
        ...['--root-dir', join(cluster.directory.root, 'upstream', 'kubelet')],
      )
      await tryWorkloads(admin)
    })

    it('gives users and components the same rights as our API server', async () => {
      const ours = await defaultRights(cluster.directory.kubeconfig)
      const upstream = await defaultRights(kubeconfig(cluster.directory.kubeconfig))
      const more = [...ours.keys()].filter((name) => !upstream.has(name))
      for (const name of more) ours.delete(name)
      expect(Object.fromEntries(ours)).toEqual(Object.fromEntries(upstream))
      // These are for components that upstream does not have, or has as several identities. See docs/compatibility.md.
      expect([...new Set(more.map((name) => name.split(' ').at(-1)))].sort()).toEqual([
        'brain-and-muscle:all-controllers',
        'brain-and-muscle:cloud-controllers',
        'brain-and-muscle:endpoint-names',
        'brain-and-muscle:network-policies',
        'system:aggregated-metrics-reader',
      ])
    })
  })
})

/** The default roles and bindings, by kind, namespace and name. */
async function defaultRights(kubeconfig: string): Promise<Map<string, object>> {
  const kinds = 'clusterroles,roles,clusterrolebindings,rolebindings'
  const selector = '--selector=kubernetes.io/bootstrapping=rbac-defaults'
  const { items } = JSON.parse(await kubectl(kubeconfig, 'get', kinds, selector, '--all-namespaces', '-o', 'json'))
  return new Map(
    (items as (BindingObject & RoleObject)[]).map(({ kind, metadata, rules, aggregationRule, subjects, roleRef }) => {
      const content = { labels: metadata?.labels, aggregationRule, subjects, roleRef }
      // The order of rules has no meaning.
      const sorted = rules?.toSorted((a, b) => textOf(a).localeCompare(textOf(b)))
      // A controller gathers the rules of aggregated roles.
      return [
        [kind, metadata?.namespace, metadata?.name].join(' '),
        { ...content, rules: aggregationRule ? [] : sorted },
      ]
    }),
  )
}

function textOf(rule: object): string {
  return JSON.stringify(Object.entries(rule).sort())
}

async function tryWorkloads(kubeconfig: string): Promise<void> {
  const inNamespace = (...args: string[]) => kubectl(kubeconfig, '--namespace=work', ...args)
  await kubectl(kubeconfig, 'apply', '-f', 'kit/cluster/tests/real-components.yaml')
  for (const workload of ['deployment/web', 'daemonset/agent', 'statefulset/db'])
    await inNamespace('rollout', 'status', workload, '--timeout=300s')
  await inNamespace('rollout', 'restart', 'deployment/web', 'daemonset/agent', 'statefulset/db')
  for (const workload of ['deployment/web', 'daemonset/agent', 'statefulset/db'])
    await inNamespace('rollout', 'status', workload, '--timeout=300s')
  await inNamespace('wait', '--for=condition=Complete', 'job/sum', '--timeout=300s')
  await inNamespace('wait', '--for=jsonpath={.status.used.services}=1', 'resourcequota/all', '--timeout=300s')
  const addresses = ['get', 'endpointslices', '-o', 'jsonpath={.items[*].endpoints[*].addresses[0]}']
  await askUntil(
    () => inNamespace(...addresses),
    (text) => text.split(' ').length === 3,
  )

  await inNamespace('delete', 'statefulset/db', '--cascade=orphan', '--timeout=300s')
  expect(await inNamespace('get', 'pod/db-0', '-o', 'jsonpath={.metadata.ownerReferences}')).toMatch(/^(\[\])?$/)
  await inNamespace('delete', 'deployment/web', '--cascade=foreground', '--timeout=300s')
  expect(await inNamespace('get', 'pods', '--selector=app=web', '-o', 'name')).toBe('')
  await kubectl(kubeconfig, 'delete', 'namespace/work', '--timeout=300s')
}

async function kubectl(kubeconfig: string, ...args: string[]): Promise<string> {
  const { stdout } = await promisify(execFile)('kubectl', ['--kubeconfig', kubeconfig, ...args])
  return stdout.trim()
}
