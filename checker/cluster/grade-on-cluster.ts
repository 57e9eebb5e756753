/**
 * Has submissions judged by the pods of a Job, one for each. When a pod runs, the checker starts the judge in it by `exec`, sends it a submission, and
 * reads the results from there. So pods need no network and no volumes, and all that a cluster learns is code under a number.
 *
 * Guarantees: a step is judged until its result has arrived, and not again. The Job replaces a pod that is lost, and
 * its successor gets what is left of the submission. Each submission ends with its grade or with a reason.
 */

import type { RetryOptions } from '#kit/client/retry.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { readHiddenTests } from '../judge/hidden-tests.ts'
import type { judgeSubmission } from '../judge/judge-submission.ts'
import { createJob, createNamespace, followJob, removeJob } from './grading-job.ts'
import { type JobOptions, NAMESPACE } from './job.ts'
import { TaskQueue } from './task-queue.ts'
import { Watchdog } from './watchdog.ts'
import { WorkerPods, type WorkerPodsOptions } from './worker-pods.ts'

/** Long enough for the restart of an API server. Each request of the checker may arrive twice. */
const RETRIES: RetryOptions = {
  idempotent: true,
  timeoutMs: 5 * 60_000,
  attemptTimeoutMs: 60_000,
  watchIdleMs: 120_000,
}
/** After Ctrl-C, nobody waits for long. A Job that stays ends by itself. */
const REMOVAL_TIMEOUT_MS = 30_000

export interface ClusterOptions
  extends Omit<JobOptions, 'namespace'>,
    Pick<WorkerPodsOptions, 'clock' | 'startWorker' | 'version'> {
  readonly connect: (retries: RetryOptions) => ApiClient
  /** One that exists. Without it, the checker creates its own. */
  readonly namespace?: string | undefined
  readonly signal: AbortSignal
  readonly progress: (message: string) => void
}

export interface GradingCluster {
  readonly judgeSubmission: typeof judgeSubmission
  /** Removes the Job and its pods. */
  close(): Promise<void>
}

/** Resolves when the first pod runs and has proved that there is a wall. */
export async function openCluster(options: ClusterOptions): Promise<GradingCluster> {
  const run = new ClusterRun(options)
  const failure = await run.start()
  if (!failure) return { judgeSubmission: run.judgeSubmission, close: () => run.close() }
  await run.close()
  throw failure
}

class ClusterRun {
  readonly #options: ClusterOptions
  readonly #job: JobOptions
  readonly #tasks = new TaskQueue()
  readonly #closing = new AbortController()
  readonly #watchdog: Watchdog
  readonly #client: ApiClient
  #isReady = false
  #mayHaveJob = false

  constructor(options: ClusterOptions) {
    const { clock, progress, connect, namespace = NAMESPACE } = options
    this.#options = options
    this.#job = { ...options, namespace }
    this.#watchdog = new Watchdog({
      clock,
      progress,
      isWaiting: () => !this.#isReady || this.#tasks.hasOpenTasks,
      giveUp: (reason) => this.#tasks.stop(reason),
    })
    const onRetry = ({ name, message }: Error) =>
      this.#watchdog.report(`A request to the API server is repeated: ${message}`, name)
    this.#client = connect({ ...RETRIES, clock, onRetry })
  }

  /** Resolves when the first worker is ready, or with the reason why none will be. */
  start(): Promise<Error | undefined> {
    const { signal } = this.#options
    const interrupt = () => this.#tasks.stop(new Error('interrupted'))
    signal.addEventListener('abort', interrupt)
    if (signal.aborted) interrupt()
    return new Promise((resolve) => {
      void this.#tasks.failure.then(resolve)
      const onReady = () => {
        this.#isReady = true
        resolve(undefined)
      }
      this.#startJob(onReady).catch((error: Error) => this.#tasks.stop(error))
    })
  }

  async #startJob(onReady: () => void): Promise<void> {
    const { signal } = this.#closing
    if (this.#options.namespace === undefined) await createNamespace(this.#client)
    if (this.#tasks.stopped) return
    this.#mayHaveJob = true
    const job = await createJob(this.#client, this.#job)
    if (signal.aborted) return
    const parts = { client: this.#client, clock: this.#options.clock, tasks: this.#tasks, watchdog: this.#watchdog }
    const pods = new WorkerPods({ ...this.#options, ...parts, onReady })
    signal.addEventListener('abort', () => pods.close())
    followJob(job, { ...parts, pods }, signal)
  }

  readonly judgeSubmission: typeof judgeSubmission = ({ labs }, chosen, options, judged) => {
    const { partial, tutorialJudge } = options
    const { signal: _, ...bounds } = options.bounds
    const files = [...labs].flatMap(([lab, texts]) =>
      [...texts].map(([path, text]) => [`labs/${lab}/src/${path}`, text] as const),
    )
    const steps = chosen.flatMap((lab) => lab.steps).map(({ id }) => id)
    const hidden = options.parts.hidden ? readHiddenTests(options.parts.hidden) : undefined
    return new Promise((resolve, reject) => {
      const end = (error?: Error) => (error ? reject(error) : resolve())
      this.#tasks.add({ request: { files, hidden, steps, bounds, partial, tutorialJudge }, judged, end })
    })
  }

  async close(): Promise<void> {
    const { connect, clock, progress, name } = this.#options
    this.#tasks.stop(new Error('the run has ended'))
    this.#closing.abort()
    this.#watchdog.stop()
    this.#client.close()
    if (!this.#mayHaveJob) return
    const client = connect({ ...RETRIES, clock, timeoutMs: REMOVAL_TIMEOUT_MS })
    await removeJob(client, this.#job).catch((error: Error) =>
      progress(`The Job ${name} could not be removed, and ends by itself: ${error.message}`),
    )
    client.close()
  }
}
