/**
 * Starts a worker in each pod of the Job that runs, and carries on the conversation of `worker.ts` with it.
 *
 * Guarantee: a pod whose worker is lost is deleted, so that the Job replaces it. If even that fails, the run ends with
 * the reason.
 */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { StatusError, unlessMissing } from '#kit/api/status-error.ts'
import { retryAfterMs } from '#kit/client/retry.ts'
import type { ApiClient, ObjectRef } from '#kit/contracts/api-client.ts'
import { type Clock, pause } from '#kit/contracts/clock.ts'
import type { KeptLab } from '../shared/results.ts'
import type { RemoteProgram } from './exec.ts'
import { crashesAtStart, lacksImageForEver, whyPending } from './pod-problems.ts'
import type { Task, TaskQueue } from './task-queue.ts'
import type { Watchdog } from './watchdog.ts'
import type { WorkerMessage } from './worker.ts'

const COMPLETION_INDEX = 'batch.kubernetes.io/job-completion-index'
/** With pauses that double from one second: about two minutes. */
const EXEC_ATTEMPTS = 8
/** Fewer may be bad luck with one node. */
const MAX_CRASHED_PODS = 3
const OTHER_VERSION =
  'the image was made of another version of this kit. Build it again, as docs/grading-on-a-cluster.md says'

export interface WorkerPodsOptions {
  readonly client: ApiClient
  readonly clock: Clock
  readonly tasks: TaskQueue
  readonly watchdog: Watchdog
  readonly image: string
  readonly version: string
  readonly startWorker: (pod: ObjectRef) => Promise<RemoteProgram>
  /** A worker has checked its walls, and has the right version. */
  readonly onReady: () => void
}

export class WorkerPods {
  readonly #options: WorkerPodsOptions
  /** By uid, the pods that have been dealt with. Aborting ends the conversation. */
  readonly #sessions = new Map<string, AbortController>()
  #crashedPods = 0

  constructor(options: WorkerPodsOptions) {
    this.#options = options
  }

  changed(pod: Stored<Pod>): void {
    const { tasks, watchdog, image } = this.#options
    const { uid, deletionTimestamp } = pod.metadata
    const hasEnded = deletionTimestamp || ['Succeeded', 'Failed'].includes(pod.status?.phase ?? '')
    if (this.#sessions.has(uid)) {
      if (hasEnded) this.deleted(pod)
    } else if (!deletionTimestamp && crashesAtStart(pod)) this.#crashed(pod)
    else if (hasEnded) return
    else if (pod.status?.containerStatuses?.some(({ state }) => state?.running)) void this.#serve(pod)
    else if (lacksImageForEver(pod)) {
      tasks.stop(new Error(`The cluster cannot get the image ${image}. --image names one in its registry.`))
    } else {
      const { reason, message } = whyPending(pod) ?? {}
      const advice = reason?.includes('ImagePull') ? ' (--image names an image in the registry of the cluster)' : ''
      if (reason) watchdog.report(`A pod does not start yet: ${reason}: ${message}${advice}`, reason)
    }
  }

  deleted({ metadata }: Stored<Pod>): void {
    this.#sessions.get(metadata.uid)?.abort()
  }

  close(): void {
    for (const session of this.#sessions.values()) session.abort()
  }

  #crashed(pod: Stored<Pod>): void {
    const { tasks, watchdog, image } = this.#options
    this.#sessions.set(pod.metadata.uid, new AbortController())
    const problem =
      `The containers of ${image} end at once on the node ${pod.spec?.nodeName}. ` +
      'If the image is for another architecture, choose nodes that fit: --node-selector kubernetes.io/arch=amd64'
    watchdog.report(problem)
    if (++this.#crashedPods >= MAX_CRASHED_PODS) tasks.stop(new Error(problem))
    else void this.#remove(pod)
  }

  async #serve(pod: Stored<Pod>): Promise<void> {
    const { tasks, watchdog } = this.#options
    const session = new AbortController()
    this.#sessions.set(pod.metadata.uid, session)
    const index = Number(pod.metadata.annotations?.[COMPLETION_INDEX])
    try {
      const program = await this.#connect(pod, session.signal)
      session.signal.addEventListener('abort', program.close)
      session.signal.throwIfAborted()
      await this.#converse(program, index)
    } catch (error) {
      if (tasks.stopped) return
      if (!tasks.hasEnded(index)) watchdog.report(`A submission is given to another pod: ${(error as Error).message}`)
      await this.#remove(pod)
    }
  }

  /**
   * A refused `exec` is not the pod's fault, and each lost pod uses up one of the Job's retries. So it is tried again.
   */
  async #connect({ metadata }: Stored<Pod>, signal: AbortSignal): Promise<RemoteProgram> {
    const { startWorker, clock, tasks, watchdog } = this.#options
    for (let attempt = 1; ; attempt++) {
      try {
        const program = await startWorker(metadata)
        if (signal.aborted) program.close()
        return program
      } catch (error) {
        if (error instanceof StatusError && error.code === 403) {
          tasks.stop(new Error(`You may not use pods/exec in ${metadata.namespace}. ${NEEDED_RIGHTS}`))
        }
        if (tasks.stopped || attempt === EXEC_ATTEMPTS) throw error
        watchdog.report(`A pod cannot be reached yet: ${(error as Error).message}`)
        await pause(clock, retryAfterMs(error) + 500 * 2 ** attempt, signal)
        signal.throwIfAborted()
      }
    }
  }

  async #converse(program: RemoteProgram, index: number): Promise<void> {
    const { tasks, watchdog, onReady } = this.#options
    let task: Task | undefined
    for await (const { refused, version, labs, ended } of program.messages as AsyncGenerator<WorkerMessage>) {
      if (refused) return tasks.stop(new Error(`no submission was judged on the cluster: ${refused}`))
      if (version) {
        if (version !== this.#options.version) return tasks.stop(new Error(OTHER_VERSION))
        onReady()
        task = await tasks.of(index)
        await program.send(task?.request ?? 'done')
      }
      if (task) watchdog.sawWork()
      // The worker repeats its results, but nothing may follow the end of a task.
      if (labs && task && task.request.steps.length > 0) {
        record(task, labs)
        if (task.request.steps.length === 0) await tasks.end(index)
      }
      if (ended) {
        const reason = ended.reason?.replace(/^grade again: /, '')
        await tasks.end(index, ended.status === 'graded' ? undefined : new Error(reason))
        await program.send('done')
      }
    }
  }

  async #remove({ metadata }: Stored<Pod>): Promise<void> {
    const { client, tasks } = this.#options
    await unlessMissing(client.delete(resources.pods, metadata, { gracePeriodSeconds: 0 })).catch((error: Error) =>
      tasks.stop(new Error(`the pod ${metadata.name} could not be removed: ${error.message}`)),
    )
  }
}

export const NEEDED_RIGHTS = 'docs/grading-on-a-cluster.md lists the rights that grading needs.'

function record(task: Task, labs: readonly KeptLab[]): void {
  for (const lab of labs) task.judged(lab)
  const known = new Set(labs.flatMap((lab) => lab.steps).map(({ step }) => step))
  task.request = { ...task.request, steps: task.request.steps.filter((id) => !known.has(id)) }
}
