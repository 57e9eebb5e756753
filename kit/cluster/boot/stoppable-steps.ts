/**
 * Steps that can be interrupted: after a Ctrl-C during the creation of a container, the container must be removed.
 *
 * Guarantee: when `stop` resolves, no step is running, none will start, and all clean-ups have run. A clean-up that
 * fails does not keep the others from running.
 */
class Interrupted extends Error {
  override readonly name = 'Interrupted'
  override readonly message = 'interrupted'
}

export class StoppableSteps {
  readonly #underWay = new Set<Promise<unknown>>()
  readonly #cleanUps: (() => unknown)[] = []
  readonly #stopper = new AbortController()
  #stopping: Promise<void> | undefined
  /** Is aborted when somebody wants to stop. */
  readonly signal = this.#stopper.signal

  get stopped(): boolean {
    return this.#stopping !== undefined
  }

  /** Between the parts of a long step: ends it when somebody wants to stop. */
  readonly throwIfStopped = (): void => {
    if (this.stopped) throw new Interrupted()
  }

  /** The result may be awaited later: until then, an error of the step does not end the process. */
  run<T>(step: () => Promise<T>): Promise<T> {
    const running = this.stopped ? Promise.reject(new Interrupted()) : step()
    const forget = () => this.#underWay.delete(running)
    this.#underWay.add(running)
    running.then(forget, forget)
    return running
  }

  /** Register a clean-up inside the step that needs it, or before that step. The last one runs first. */
  onStop(cleanUp: () => unknown): void {
    this.#cleanUps.push(cleanUp)
  }

  stop(): Promise<void> {
    this.#stopping ??= Promise.allSettled(this.#underWay).then(async () => {
      const errors: unknown[] = []
      for (const cleanUp of this.#cleanUps.toReversed()) {
        try {
          await cleanUp()
        } catch (error) {
          errors.push(error)
        }
      }
      if (errors.length > 0) throw errors[0]
    })
    this.#stopper.abort()
    return this.#stopping
  }
}
