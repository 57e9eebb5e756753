/**
 * The demands that many checks share. Each demand lets simulated time pass as it needs, and ends the check with what a
 * player could see, too.
 */
import type { Container, Deployment, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import { demand, type IncidentStage } from '../incident.ts'

/** A workload's name, or "namespace/name". */
type Workload = string

const READY_TIMEOUT_MS = 60_000
const BACKOFF_ADVICE =
  'A controller that keeps failing tries less and less often. If you have removed the cause, `kubectl rollout ' +
  'restart` ends that wait.'

/** The pods that the Deployment of this name selects. Without one, those that have the name as their label `app`. */
export function podsOf(stage: IncidentStage, workload: Workload): Stored<Pod>[] {
  const { namespace, name } = placeOf(stage, workload)
  const { spec } = stage.cluster.get<Deployment>(resources.deployments, name, namespace) ?? {}
  const selector = spec?.selector ?? { matchLabels: { app: name } }
  const pods = stage.cluster.list<Pod>(resources.pods, namespace)
  return pods.filter(({ metadata }) => matchesLabelSelector(selector, metadata.labels))
}

/** The pods of all namespaces that have not ended, and are not being deleted. */
export function activePods({ cluster }: IncidentStage): Stored<Pod>[] {
  const pods = cluster.list<Pod>(resources.pods)
  return pods.filter(
    ({ metadata, status }) => !metadata.deletionTimestamp && !/Succeeded|Failed/.test(status?.phase ?? ''),
  )
}

/** How often the first containers of its present pods were restarted. */
export function restartsOf(stage: IncidentStage, workload: Workload): number {
  return podsOf(stage, workload).reduce(
    (sum, { status }) => sum + (status?.containerStatuses?.[0]?.restartCount ?? 0),
    0,
  )
}

export function isReady({ metadata, status }: Pod): boolean {
  return (
    !metadata?.deletionTimestamp && !!status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True')
  )
}

function demandDeployment(stage: IncidentStage, workload: Workload): Stored<Deployment> {
  const { namespace, name } = placeOf(stage, workload)
  const found = stage.cluster.get<Deployment>(resources.deployments, name, namespace)
  demand(found, `The Deployment ${name} is gone from the namespace ${namespace}.`)
  return found
}

/** The first container of its pods. */
export function containerOf(stage: IncidentStage, workload: Workload): Container {
  return demandDeployment(stage, workload).spec!.template.spec!.containers[0]!
}

/**
 * Waits until the Deployment has rolled out, with at least so many replicas.
 *
 * @param when begins the sentence about a problem: "After its pods were deleted"
 */
export async function demandReplicas(
  stage: IncidentStage,
  workload: Workload,
  replicas: number,
  when?: string,
): Promise<void> {
  const read = () => {
    const { metadata, spec, status = {} } = demandDeployment(stage, workload)
    const { updatedReplicas: updated = 0, availableReplicas: available = 0, replicas: all = 0 } = status
    const wanted = spec?.replicas ?? 1
    const isDone =
      status.observedGeneration === metadata.generation && [updated, available, all].every((n) => n === wanted)
    return { name: metadata.name, wanted, updated, available, isDone }
  }
  const { name, wanted } = read()
  demand(wanted >= replicas, `The Deployment ${name} asks for ${wanted} replicas. It needs at least ${replicas}.`)
  if (await waitUntil(stage, () => read().isDone, READY_TIMEOUT_MS)) return
  const { updated, available } = read()
  const state = `of ${wanted} replicas, ${available} are available and ${updated} up to date`
  const isBackingOff = demandDeployment(stage, workload).status?.conditions?.some(
    ({ type }) => type === 'ReplicaFailure',
  )
  const advice = isBackingOff ? ` ${BACKOFF_ADVICE}` : ''
  demand(false, sentence(when, `the Deployment ${name} is not ready within a minute: ${state}.${advice}`))
}

/**
 * No request may fail while `action` runs, or for so many milliseconds.
 *
 * @param advice follows the sentence about a problem
 */
export async function demandTraffic(
  stage: IncidentStage,
  action: number | (() => Promise<unknown>),
  when?: string,
  advice?: string,
): Promise<void> {
  const { cluster, traffic } = stage
  // kube-proxy needs a moment for what has just become ready.
  await cluster.run(1_500)
  const beganMs = cluster.elapsedMs
  await (typeof action === 'number' ? cluster.run(action) : action())
  for (const { route, sent, failed, error } of traffic.summary(cluster.elapsedMs - beganMs)) {
    const reason = advice ? `"${error}". ${advice}` : error
    demand(failed === 0, sentence(when, `${failed} of ${sent} requests for ${route} fail: ${reason}`))
  }
}

/** A repair must outlive the pods that it was made on. */
export async function demandNewPods(stage: IncidentStage, workload: Workload, replicas: number): Promise<void> {
  await deletePods(stage, podsOf(stage, workload))
  await demandReplicas(stage, workload, replicas, 'After its pods were deleted')
  await demandTraffic(stage, 10_000, `With new pods of ${placeOf(stage, workload).name}`)
}

export async function deletePods(stage: IncidentStage, pods: readonly Stored<Pod>[]): Promise<void> {
  for (const { metadata } of pods)
    await stage.attempt(`kubectl delete pod ${metadata.name} -n ${metadata.namespace} --wait=false`)
  await stage.cluster.run(2_000)
}

/** Runs a command of the check. The player's changes may be the reason why it fails. */
export async function demandCommand(stage: IncidentStage, command: string, problem: string): Promise<void> {
  const { ok, output } = await stage.attempt(command)
  demand(ok, `${problem}: ${output.trim().split('\n').at(-1)}`)
}

/** Returns false after the timeout. */
export async function waitUntil(
  { cluster }: IncidentStage,
  isDone: () => unknown,
  timeoutMs: number,
): Promise<boolean> {
  const endMs = cluster.elapsedMs + timeoutMs
  while (!isDone()) {
    if (cluster.elapsedMs >= endMs) return false
    await cluster.run(500)
  }
  return true
}

/** Waits for all Deployments, removes the warnings of their start, and lets the customers in. `setUp` calls it. */
export async function openForCustomers(stage: IncidentStage): Promise<void> {
  for (const { metadata } of stage.cluster.list(resources.deployments))
    await stage.run(`kubectl rollout status deployment/${metadata.name} -n ${metadata.namespace} --timeout=90s`)
  await stage.cluster.run(1_500)
  await stage.forgetSetUp()
  stage.traffic.start()
  stage.note('The application runs.')
  await stage.cluster.run(10_000)
}

function placeOf(stage: IncidentStage, workload: Workload): { namespace: string; name: string } {
  const [name = '', namespace = stage.namespace] = workload.split('/').reverse()
  return { namespace, name }
}

function sentence(start: string | undefined, rest: string): string {
  return start ? `${start}, ${rest}` : rest[0]!.toUpperCase() + rest.slice(1)
}
