/**
 * A new thread needs about as long to load Vitest as a step needs for its tests. So this pool starts each thread one
 * turn ahead. Under `--watch`, the thread for the next run is ready before the learner saves.
 */
import { type PoolOptions, type PoolRunnerInitializer, ThreadsPoolWorker } from 'vitest/node'

export class PoolWithSpareThread implements PoolRunnerInitializer {
  readonly name = 'threads-with-spare'
  #spare: ThreadsPoolWorker | undefined

  /** All projects of a runner have the same environment, so the spare thread suits any of them. */
  readonly createPoolWorker = (options: PoolOptions): ThreadsPoolWorker => {
    const thread = this.#spare ?? startThread(options)
    this.#spare = startThread(options)
    return thread
  }

  async close(): Promise<void> {
    await this.#spare?.stop()
    this.#spare = undefined
  }
}

function startThread(options: PoolOptions): ThreadsPoolWorker {
  const thread = new ThreadsPoolWorker(options)
  const started = thread.start()
  // Vitest starts it again, which would print its output twice.
  thread.start = () => started
  return thread
}
