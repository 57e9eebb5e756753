/**
 * The threads in which a learner's tests run. A new thread needs longer to load Vitest than a step needs for its tests,
 * and the report about a failure needs a dozen runs. So those runs take over the thread of the run before, in which
 * Vitest loads all modules anew. A page does the same in its Worker.
 *
 * Vitest has no option for this. Even with `isolate: false`, it stops a thread as soon as no test file is queued, and
 * each trial depends on the result of the one before, so it cannot be queued in advance.
 *
 * Guarantee: the first run on the learner's code always gets new threads. With -t, that is the run that lists the tests.
 * The checker's threads never load that code, so they serve all runs of a judge.
 */
import {
  type PoolOptions,
  type PoolRunnerInitializer,
  type PoolWorker,
  ThreadsPoolWorker,
  type WorkerRequest,
  type WorkerResponse,
} from 'vitest/node'

/** The quick tests of a step stand in one or two files. */
const MAX_USED_THREADS = 2

interface Thread {
  readonly worker: ThreadsPoolWorker
  readonly started: Promise<void>
  /** The project whose settings the thread has got. A thread that has not run any tests has none. */
  project?: PoolOptions['project']
}

export class ThreadPool implements PoolRunnerInitializer {
  readonly name = 'reused-threads'
  /** The files whose text has been replaced in some run, by absolute path. See `forget-replaced-files.ts`. */
  readonly replacedFiles = new Set<string>()
  readonly #onOutOfMemory: (file: string) => void
  readonly #keepsSpare: boolean
  #used: Thread[] = []
  #spare: Thread | undefined
  #mayReuse = false

  /** @param keepsSpare under `--watch`, the new thread for the next run is ready before the learner saves */
  /** @param onOutOfMemory gets the test file whose thread has filled its heap, before Vitest learns of that */
  constructor(keepsSpare: boolean, onOutOfMemory: (file: string) => void) {
    this.#onOutOfMemory = onOutOfMemory
    this.#keepsSpare = keepsSpare
  }

  /** Says whether the next run may take over used threads. If not, they end. */
  beginRun(mayReuse: boolean): void {
    this.#mayReuse = mayReuse
    if (!mayReuse) for (const { worker } of this.#used.splice(0)) void worker.stop()
  }

  readonly createPoolWorker = (options: PoolOptions): PoolWorker => {
    const index = this.#mayReuse ? this.#used.findIndex(({ project }) => project === options.project) : -1
    if (index !== -1) return this.#lend(this.#used.splice(index, 1)[0]!, options)
    // All projects of a runner have the same environment, so the spare thread suits any of them.
    const thread = this.#spare ?? startThread(options)
    this.#spare = this.#keepsSpare ? startThread(options) : undefined
    return this.#lend(thread, options)
  }

  async close(): Promise<void> {
    const threads = [...this.#used.splice(0), ...(this.#spare ? [this.#spare] : [])]
    this.#spare = undefined
    await Promise.all(threads.map(({ worker }) => worker.stop()))
  }

  /** Vitest starts and stops a thread for each test file. This answers those requests in the place of a used thread. */
  #lend(thread: Thread, { project }: PoolOptions): PoolWorker {
    const { worker } = thread
    const listeners: Parameters<PoolWorker['on']>[] = []
    let hasFinished = false
    const answer = (type: 'started' | 'stopped') => {
      for (const [event, listener] of listeners) {
        if (event === 'message') listener({ __vitest_worker_response__: true, type } satisfies WorkerResponse)
      }
    }
    let file = ''
    const listen: PoolWorker['on'] = (event, listener) => {
      listeners.push([event, listener])
      worker.on(event, listener)
    }
    listen('error', (error: NodeJS.ErrnoException) => {
      // Vitest would report the exit that follows as a second error, for which nobody listens.
      for (const [event, listener] of listeners) if (event === 'exit') worker.off(event, listener)
      if (error.code === 'ERR_WORKER_OUT_OF_MEMORY') this.#onOutOfMemory(file)
    })
    return {
      name: worker.name,
      on: listen,
      off: (event, listener) => worker.off(event, listener),
      deserialize: (data) => data,
      start: () => thread.started,
      send: (request: WorkerRequest) => {
        if (request.type === 'start' && thread.project) return answer('started')
        if (request.type === 'run') {
          request.context.invalidates = [...this.replacedFiles]
          file = request.context.files[0]!.filepath
        }
        if (request.type !== 'stop') return worker.send(request)
        // Vitest asks only a thread that has finished its file. It ends a blocked one without asking.
        hasFinished = true
        answer('stopped')
      },
      stop: async () => {
        if (!hasFinished || this.#used.length >= MAX_USED_THREADS) return worker.stop()
        for (const [event, listener] of listeners) worker.off(event, listener)
        thread.project = project
        this.#used.push(thread)
      },
    }
  }
}

function startThread(options: PoolOptions): Thread {
  const worker = new ThreadsPoolWorker(options)
  const started = worker.start()
  // While no run listens, an error of the thread would end the process.
  worker.on('error', () => {})
  return { worker, started }
}
