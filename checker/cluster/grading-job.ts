/** The Job of a run in the cluster: creates it, renews its deadline, follows what happens to it, and removes it. */
import { parseIndexes } from '#controllers/given/job/indexes.ts'
import type { CoreEvent, Job, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason, unlessMissing } from '#kit/api/status-error.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, pause } from '#kit/contracts/clock.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { defaultNamespace, type JobOptions, jobFor, LEASE_SECONDS, noNetworkIn } from './job.ts'
import type { TaskQueue } from './task-queue.ts'
import type { Watchdog } from './watchdog.ts'
import { NEEDED_RIGHTS, type WorkerPods } from './worker-pods.ts'

const RENEW_EVERY_MS = (LEASE_SECONDS * 1000) / 6
const LOST = 'its pods on the cluster were lost again and again'

export interface RunParts {
  readonly client: ApiClient
  readonly clock: Clock
  readonly tasks: TaskQueue
  readonly pods: WorkerPods
  readonly watchdog: Watchdog
}

export async function createNamespace(client: ApiClient): Promise<void> {
  await client.create(resources.namespaces, defaultNamespace).catch((error: unknown) => {
    if (hasReason(error, 'Forbidden')) {
      throw new Error(`You may not create a namespace. Name one that exists with --namespace NAME. ${NEEDED_RIGHTS}`)
    }
    if (!hasReason(error, 'AlreadyExists')) throw error
  })
}

/** Replaces an earlier Job of the same name. */
export async function createJob(client: ApiClient, options: JobOptions): Promise<Stored<Job>> {
  const { name, namespace } = options
  try {
    // A watch would only repeat this refusal.
    await client.list(resources.pods, { namespace, fieldSelector: `metadata.name=${name}` })
    await client.create(resources.networkPolicies, noNetworkIn(namespace)).catch((error: unknown) => {
      if (!hasReason(error, 'AlreadyExists')) throw error
    })
    await removeJob(client, options)
    return await client.create<Job>(resources.jobs, jobFor(options)).catch((error: unknown) => {
      if (!hasReason(error, 'AlreadyExists')) throw error
      // The answer to the first attempt was lost.
      return client.get<Job>(resources.jobs, { namespace, name })
    })
  } catch (error) {
    throw hasReason(error, 'Forbidden') ? new Error(`${error.message}\n${NEEDED_RIGHTS}`) : error
  }
}

export async function removeJob(client: ApiClient, { namespace, name }: JobOptions): Promise<void> {
  await unlessMissing(client.delete(resources.jobs, { namespace, name }, { propagationPolicy: 'Background' }))
}

/** Until the signal: tells `pods` about the Job's pods, and `tasks` about what has failed for good. */
export function followJob(job: Stored<Job>, parts: RunParts, signal: AbortSignal): void {
  const { client, clock, tasks, pods, watchdog } = parts
  const { name, namespace, uid } = job.metadata
  const log = { ...silentLog, warn: (message: string) => watchdog.report(message, message.split(':')[0]) }
  const common = { client, clock, log, namespace }
  const onChange = <T>(handler: (object: T) => void) => ({ added: handler, updated: handler })
  const watches = [
    startListWatch<Pod>({
      ...common,
      resource: resources.pods,
      labelSelector: `batch.kubernetes.io/controller-uid=${uid}`,
      handlers: { ...onChange((pod: Stored<Pod>) => pods.changed(pod)), deleted: (pod) => pods.deleted(pod) },
    }),
    startListWatch<Job>({
      ...common,
      resource: resources.jobs,
      fieldSelector: `metadata.name=${name}`,
      handlers: {
        ...onChange((changed: Job) => jobChanged(changed, tasks)),
        deleted: () => tasks.stop(new Error(`the Job ${name} was deleted`)),
      },
    }),
    startListWatch<CoreEvent>({
      ...common,
      resource: resources.coreEvents,
      fieldSelector: `involvedObject.uid=${uid}`,
      handlers: onChange((event: CoreEvent) => eventSeen(event, parts)),
    }),
  ]
  signal.addEventListener('abort', () => {
    for (const watch of watches) watch.stop()
  })
  void renewDeadline(job, parts, signal)
}

function jobChanged({ status }: Job, tasks: TaskQueue): void {
  for (const index of parseIndexes(status?.failedIndexes)) void tasks.end(index, new Error(LOST))
  const failed = status?.conditions?.find(({ type, status }) => type === 'Failed' && status === 'True')
  if (failed) tasks.stop(new Error(`the Job on the cluster has failed: ${failed.message}`))
}

/**
 * A Job says only in its events that its pods are refused. A quota may have room later, but Pod Security will refuse
 * them again.
 */
function eventSeen({ reason, message = '' }: CoreEvent, { tasks, watchdog }: RunParts): void {
  if (reason !== 'FailedCreate') return
  if (message.includes('violates PodSecurity')) {
    tasks.stop(new Error(`The namespace must allow the Pod Security Standard "baseline". ${message}`))
  } else watchdog.report(`The cluster refuses a pod: ${message}`, message.includes('quota') ? 'quota' : reason)
}

async function renewDeadline(
  job: Stored<Job>,
  { client, clock, watchdog }: RunParts,
  signal: AbortSignal,
): Promise<void> {
  const startedMs = clock.now()
  for (;;) {
    await pause(clock, RENEW_EVERY_MS, signal)
    if (signal.aborted) return
    const activeDeadlineSeconds = Math.ceil((clock.now() - startedMs) / 1000) + LEASE_SECONDS
    await client
      .patch(resources.jobs, job.metadata, 'application/merge-patch+json', { spec: { activeDeadlineSeconds } })
      .catch((error: Error) => signal.aborted || watchdog.report(`The Job could not be prolonged: ${error.message}`))
  }
}
