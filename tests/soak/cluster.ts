/**
 * `npm run soak -- cluster`: a whole cluster with clients that write all the time, while its components fail one at a time.
 *
 * In the first half, components are killed, stopped and paused. In the second half, they are only paused, so a component
 * whose memory grows in this time has a leak.
 */
import { rmSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Cluster, createCluster } from '#cluster/boot/boot.ts'
import { readJsonFile } from '#cluster/data/cluster-directory.ts'
import type { ClusterState } from '#cluster/data/cluster-state.ts'
import type { ClusterLayout } from '#cluster/network/layout.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { createDockerClient } from '#kubelet/given/docker/docker-client.ts'
import { eventually } from '#testing/eventually.ts'
import { Churn, deleteAll, readValues } from './churn.ts'
import { type ClusterReport, type Fault, formatReport, isGood, measure, type Sample } from './cluster-report.ts'
import type { Ledger } from './ledger.ts'
import { containersOf, type Engine, leftProcesses, networksOf, objectsOf, untilNothingIsLeft } from './leftovers.ts'

const NODES = ['node-1', 'node-2']
const FAULT_MS = 3_000
const REST_MS = 5_000
/** After the last fault, until the API server answers again. */
const RECOVERY_MS = 120_000

export interface SoakOptions {
  readonly minutes: number
  readonly runtime: 'docker' | 'fake'
  /** The learner's labs, as in `BootOptions`. */
  readonly mine?: string | undefined
  /** Ends the test early, with a report. */
  readonly signal: AbortSignal
  /** Shows the progress. */
  readonly say: (text: string) => void
}

export interface SoakOutcome {
  readonly ok: boolean
  readonly text: string
  /** Absent if the test ended before it began. */
  readonly report?: ClusterReport
}

export async function soakCluster(options: SoakOptions): Promise<SoakOutcome> {
  const { runtime, mine, signal, say } = options
  const cluster = createCluster({ name: `soak-${process.pid}`, nodes: NODES.length, etcdMembers: 3, runtime, mine })
  const { directory } = cluster
  let engine: Engine | undefined
  let report: ClusterReport | undefined
  try {
    say('the cluster is starting')
    const booting = boot(cluster)
    // An interrupted start ends with an error, which is not reported.
    booting.catch(() => {})
    await Promise.race([booting, untilAborted(signal)])
    const dockerName = readJsonFile<ClusterLayout>(directory.layoutFile)?.dockerName ?? directory.name
    if (runtime === 'docker') engine = { docker: createDockerClient(), dockerName }
    if (!signal.aborted) report = await trial(cluster, options, engine)
  } finally {
    say('the cluster is stopping')
    await cluster.stop()
    rmSync(directory.root, { recursive: true, force: true })
  }
  const left = await untilNothingIsLeft(async () => [
    ...leftProcesses(directory.root),
    ...(engine ? [...(await containersOf(engine)), ...(await networksOf(engine))] : []),
  ])
  if (!report) return { ok: left.length === 0, text: ['Ended before the cluster was ready.', ...left].join('\n') }
  const whole = { ...report, left: [...report.left, ...left] }
  return { ok: isGood(whole), text: formatReport(whole), report: whole }
}

async function boot(cluster: Cluster): Promise<void> {
  const result = await cluster.start()
  if (!result.ready) throw new Error(result.diagnosis.cause)
}

async function trial({ directory }: Cluster, options: SoakOptions, engine?: Engine): Promise<ClusterReport> {
  const { minutes, signal, say } = options
  const state = () => readJsonFile<ClusterState>(directory.stateFile)!
  const begunMs = performance.now()
  const passedMinutes = () => (performance.now() - begunMs) / 60_000
  const client = createApiClient(loadKubeconfig(directory.kubeconfig), 'soak')
  const churn = new Churn(client)
  const { ledger } = churn
  const start = measure(state())
  let middle: Sample = {}
  const faults: Fault[] = []
  try {
    for (const end of [minutes / 2, minutes]) {
      do {
        const fault = chooseFault(state(), faults.length, end < minutes)
        faults.push(fault)
        ledger.fault = `${fault.victim} ${fault.what}`
        say(`${ledger.acknowledged} writes, ${Math.ceil(minutes - passedMinutes())} min left; ${ledger.fault}`)
        await inflict(fault, state(), signal)
        await pause(Math.min(REST_MS, (end - passedMinutes()) * 60_000), signal)
      } while (!signal.aborted && passedMinutes() < end)
      if (signal.aborted) break
      if (end < minutes) middle = measure(state())
    }
    const samples = [start, middle, measure(state())]
    say('the clients are stopping')
    await churn.stop()
    const { acknowledged, failed, longestGap } = ledger
    const counts = { minutes: passedMinutes(), acknowledged, failed, longestGap, faults, samples }
    return { ...counts, ...(await judge(client, ledger, engine)) }
  } finally {
    await churn.stop()
    client.close()
  }
}

/** Lost writes, and objects that are left after everything was deleted. */
async function judge(
  client: ApiClient,
  ledger: Ledger,
  engine?: Engine,
): Promise<Pick<ClusterReport, 'lost' | 'left'>> {
  const lost = ledger.lostWrites(await eventually(() => readValues(client), RECOVERY_MS))
  await eventually(() => deleteAll(client), RECOVERY_MS)
  const left = await untilNothingIsLeft(async () => [
    ...(await objectsOf(client)),
    ...(engine ? await containersOf(engine, NODES) : []),
  ])
  return { lost, left }
}

/** Takes the components in turn, each time with another fault. */
function chooseFault({ components }: ClusterState, turn: number, mayEnd: boolean): Fault {
  const victims = Object.keys(components)
  const victim = victims[turn % victims.length]!
  const ways = ['was killed', 'was paused', 'was stopped'] as const
  const way = ways[(turn + Math.floor(turn / victims.length)) % ways.length]!
  return { victim, what: mayEnd ? way : 'was paused' }
}

/**
 * Resolves after the end of the fault.
 *
 * Node containers are never paused: kube-proxy runs commands in them, and a Docker engine that is starting one at that moment can
 * neither resume nor remove the container any more.
 */
async function inflict({ victim, what }: Fault, { components }: ClusterState, signal: AbortSignal): Promise<void> {
  const pid = components[victim]?.pid
  if (pid === undefined) return
  send(pid, ({ 'was killed': 'SIGKILL', 'was paused': 'SIGSTOP', 'was stopped': 'SIGTERM' } as const)[what])
  await pause(FAULT_MS, signal)
  if (what === 'was paused') send(pid, 'SIGCONT')
}

function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal)
  } catch {
    // It has ended by itself, which is in the report.
  }
}

function pause(ms: number, signal: AbortSignal): Promise<void> {
  return sleep(ms, undefined, { signal }).catch(() => {})
}

function untilAborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve()
    signal.addEventListener('abort', () => resolve(), { once: true })
  })
}
