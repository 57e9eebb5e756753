/**
 * A test stand: some of a cluster's components, each a process of its own, started exactly as `npm start` starts them (bundled,
 * supervised, TLS and certificates as configured). Real programs can take the place of ours.
 *
 * Guarantee: everything is in `.cluster/bench-<process id>-<n>`, on the disk of the repository. Processes and directory are removed when
 * the benchmark ends, and the next run removes the remains of a killed one.
 */

import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ensureCredentials } from '#cluster/certificates/credentials.ts'
import { bundlePrograms, programFile } from '#cluster/components/bundle-programs.ts'
import { type Component, type Program, planComponents } from '#cluster/components/components.ts'
import { type ClusterDirectory, clusterDirectory, createDirectories } from '#cluster/data/cluster-directory.ts'
import { tearDown } from '#cluster/operations/teardown.ts'
import { startSupervisor } from '#cluster/processes/supervisor.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { type Connection, loadKubeconfig } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { createEtcdClient } from '#kit/etcd-api/client.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { BenchContext } from './benchmark.ts'

let directories = 0

/** A directory for a cluster, with a unique name. */
export function benchDirectory(context: BenchContext): ClusterDirectory {
  const directory = clusterDirectory(`bench-${process.pid}-${++directories}`, repositoryRoot)
  context.cleanup(() => rmSync(directory.root, { recursive: true, force: true }))
  createDirectories(directory)
  return directory
}

/** Bundled programs in a directory of their own. */
export async function createStand(context: BenchContext): Promise<ClusterDirectory> {
  const directory = benchDirectory(context)
  context.progress('bundling the components')
  await bundlePrograms(directory, { mine: context.mine, runtime: 'fake' })
  return directory
}

/** How the flags of the real programs differ. */
const REAL_FLAGS = {
  etcd: {
    unknown: ['--current-cluster'],
    more: (args: readonly string[]) => [
      '--advertise-client-urls',
      flagValue(args, '--listen-client-urls'),
      '--initial-advertise-peer-urls',
      flagValue(args, '--listen-peer-urls'),
      '--log-level',
      'error',
    ],
  },
  'kube-apiserver': {
    // It refuses to advertise a loopback address.
    unknown: ['--unserved-resources', '--advertise-address'],
    more: () => ['--authorization-mode', 'Node,RBAC'],
  },
  'kube-scheduler': {
    unknown: [],
    // By default, it sends at most 50 requests a second. Ours has no such limit.
    more: () => ['--secure-port', '0', '--kube-api-qps', '10000', '--kube-api-burst', '10000'],
  },
} as const

export type RealProgram = keyof typeof REAL_FLAGS

/** Such as "1.32.3", where the program is installed. */
export function realVersion(program: RealProgram): string | undefined {
  const { stdout } = spawnSync(program, ['--version'], { encoding: 'utf8', timeout: 20_000 })
  return /^(?:etcd Version: |Kubernetes v)(\S+)/.exec(stdout ?? '')?.[1]
}

/** The same component, run by the real program. */
function asReal(component: Component): Component {
  const { unknown, more } = REAL_FLAGS[component.program as RealProgram]
  const isUnknown = (arg: string | undefined) => (unknown as readonly (string | undefined)[]).includes(arg)
  const args = component.args.filter((arg, at) => !isUnknown(arg) && !isUnknown(component.args[at - 1]))
  return { ...component, args: [...args, ...more(args)] }
}

function flagValue(args: readonly string[], flag: string): string {
  return args[args.indexOf(flag) + 1] ?? ''
}

export interface EtcdMembers {
  /** Of the leader. */
  readonly endpoint: string
  /** Processor time of all members so far. */
  cpuSeconds(): number
}

/** Etcd members without TLS, ready to serve. */
export async function startEtcd(
  context: BenchContext,
  programs: ClusterDirectory,
  { isReal, members }: { isReal: boolean; members: number },
): Promise<EtcdMembers> {
  const directory = benchDirectory(context)
  const ports = await Promise.all(Array.from({ length: members * 2 }, () => freePort()))
  const urls = ports.map((port) => `http://127.0.0.1:${port}`)
  const clientUrls = urls.slice(0, members)
  const peerUrls = urls.slice(members)
  const components = clientUrls.map((clientUrl, at): Component => {
    const args = [
      '--name',
      `etcd-${at}`,
      '--data-dir',
      join(directory.data, `etcd-${at}`),
      '--listen-client-urls',
      clientUrl,
      '--listen-peer-urls',
      peerUrls[at]!,
      '--initial-cluster',
      peerUrls.map((url, peer) => `etcd-${peer}=${url}`).join(','),
    ]
    return { name: `etcd-${at}`, program: 'etcd', args }
  })
  const processes = startComponents(context, { directory, programs, components, real: isReal ? ['etcd'] : [] })
  const client = createEtcdClient({ endpoints: clientUrls, timeoutMs: 2_000 })
  context.cleanup(() => client.close())
  const endpoint = await processes.untilAnswers(async () => {
    await client.range({ key: Buffer.from('x') })
    const statuses = await Promise.all(clientUrls.map((url) => client.status(url)))
    return clientUrls[statuses.findIndex(({ leader, header }) => leader === header?.memberId)]!
  })
  const cpuSeconds = () => components.reduce((sum, { name }) => sum + processes.cpuSeconds(name), 0)
  return { endpoint, cpuSeconds }
}

export interface ControlPlane extends Processes {
  readonly connection: Connection
  readonly client: ApiClient
}

/** One etcd member, the API server, and the scheduler if wanted, with certificates as in a cluster. */
export async function startControlPlane(
  context: BenchContext,
  programs: ClusterDirectory,
  { real, scheduler = false }: { real: readonly RealProgram[]; scheduler?: boolean },
): Promise<ControlPlane> {
  const directory = benchDirectory(context)
  const [apiServerPort, dnsPort, clientPort, peerPort] = await Promise.all([
    freePort(),
    freePort(),
    freePort(),
    freePort(),
  ] as const)
  const layout = {
    network: { subnet: '10.244.0.0/16', gateway: '127.0.0.1' },
    apiServerPort,
    dnsPort,
    etcdMembers: [{ name: 'etcd-1', clientPort, peerPort }],
    nodes: [],
  }
  await ensureCredentials(directory, layout)
  const wanted: readonly Program[] = ['etcd', 'kube-apiserver', ...(scheduler ? ['kube-scheduler' as const] : [])]
  const planned = planComponents({ directory, layout, runtime: 'fake' })
  const components = planned.filter(({ program }) => wanted.includes(program))
  const processes = startComponents(context, { directory, programs, components, real })
  const connection = loadKubeconfig(directory.kubeconfig)
  const client = createApiClient(connection, 'bench')
  context.cleanup(() => client.close())
  await processes.untilAnswers(() => client.get(resources.namespaces, { name: 'default' }))
  // Pods need this account. In a whole cluster, a controller creates it.
  await client.create(resources.serviceAccounts, { metadata: { name: 'default', namespace: 'default' } })
  return {
    ...processes,
    connection,
    client,
    async stop() {
      client.close()
      await processes.stop()
      rmSync(directory.root, { recursive: true, force: true })
    },
  }
}

interface Processes {
  untilAnswers<Answer>(ask: () => Promise<Answer>): Promise<Answer>
  /** In proportion: pages that several processes share are divided among them. */
  memoryMB(component: string): number
  /** Processor time so far, of all threads. */
  cpuSeconds(component: string): number
  /** Throws if a component had to be started again: then the figures are worth nothing. */
  assertUnharmed(): void
  stop(): Promise<void>
}

interface StartOptions {
  readonly directory: ClusterDirectory
  /** Where the bundles are. */
  readonly programs: ClusterDirectory
  readonly components: readonly Component[]
  /** These programs are not ours. */
  readonly real: readonly Program[]
}

const START_TIMEOUT_MS = 30_000

function startComponents(context: BenchContext, { directory, programs, components, real }: StartOptions): Processes {
  const supervisor = startSupervisor({
    directory,
    components: components.map((component) => (real.includes(component.program) ? asReal(component) : component)),
    commandFor: ({ program }) =>
      real.includes(program) ? [program] : [process.execPath, programFile(programs, program)],
    about: { runtime: 'fake' },
  })
  context.cleanup(supervisor.stop)
  const pidOf = (name: string) => supervisor.state().components[name]?.pid
  const assertUnharmed = () => {
    const died = Object.entries(supervisor.state().components).find(([, { restarts }]) => restarts > 0)
    if (died) throw new Error(`${died[0]} ended by itself, so nothing can be measured`)
  }
  return {
    async untilAnswers(ask) {
      const deadlineMs = Date.now() + START_TIMEOUT_MS
      for (;;) {
        context.signal.throwIfAborted()
        try {
          return await ask()
        } catch (error) {
          assertUnharmed()
          if (Date.now() > deadlineMs) throw error
          await sleep(50)
        }
      }
    },
    memoryMB: (name) => Number(/^Pss:\s+(\d+) kB/m.exec(readProc(pidOf(name), 'smaps_rollup'))?.[1]) / 1024,
    cpuSeconds(name) {
      // The second field is the program's name in parentheses. User and system time are fields 14 and 15, in hundredths of a second.
      const fields = /^.*\) (.*)$/s.exec(readProc(pidOf(name), 'stat'))?.[1]?.split(' ')
      return (Number(fields?.[11]) + Number(fields?.[12])) / 100
    },
    assertUnharmed,
    stop: supervisor.stop,
  }
}

/** Empty where there is no /proc, or when the process has ended. */
function readProc(pid: number | undefined, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8')
  } catch {
    return ''
  }
}

/** Removes the remains of runs that were killed before they could clean up. */
export async function removeLeftovers(): Promise<void> {
  const base = join(repositoryRoot, '.cluster')
  if (!existsSync(base)) return
  for (const name of readdirSync(base)) {
    const pid = /^bench-(\d+)-\d+$/.exec(name)?.[1]
    if (!pid || spawnSync('ps', ['-o', 'args=', '-p', pid], { encoding: 'utf8' }).stdout.includes('bench')) continue
    const directory = clusterDirectory(name, repositoryRoot)
    await tearDown(directory)
    rmSync(directory.root, { recursive: true, force: true })
  }
}
