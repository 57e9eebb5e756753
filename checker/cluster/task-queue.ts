/**
 * Gives each index of the Job one submission to judge. A pod that replaces a lost one has the same index, and so gets
 * the same task.
 */
import type { KeptLab } from '../shared/results.ts'
import type { JudgeRequest } from './worker.ts'

export interface Task {
  /** What is left to judge, in case the pod is lost. */
  request: JudgeRequest
  readonly judged: (lab: KeptLab) => void
  readonly end: (error?: Error) => void
}

export class TaskQueue {
  /** Resolves with the reason when the queue is stopped. */
  readonly failure: Promise<Error>
  #fail: (error: Error) => void = () => {}
  stopped: Error | undefined
  readonly #unassigned: Task[] = []
  readonly #idleIndexes: ((task: Task) => void)[] = []
  /** Undefined for an index whose task has ended. */
  readonly #byIndex = new Map<number, Promise<Task> | undefined>()
  readonly #open = new Set<Task>()

  constructor() {
    this.failure = new Promise((resolve) => {
      this.#fail = resolve
    })
  }

  get hasOpenTasks(): boolean {
    return this.#open.size > 0
  }

  add(task: Task): void {
    if (this.stopped) {
      task.end(this.stopped)
      return
    }
    this.#open.add(task)
    const assign = this.#idleIndexes.shift()
    if (assign) assign(task)
    else this.#unassigned.push(task)
  }

  /** The index's task, as soon as there is one; undefined if it has ended. */
  of(index: number): Promise<Task> | undefined {
    if (!this.#byIndex.has(index)) {
      const next = this.#unassigned.shift()
      this.#byIndex.set(index, next ? Promise.resolve(next) : new Promise((assign) => this.#idleIndexes.push(assign)))
    }
    return this.#byIndex.get(index)
  }

  hasEnded(index: number): boolean {
    return this.#byIndex.has(index) && !this.#byIndex.get(index)
  }

  /**
   * An index that fails before it has a task takes one with it. Otherwise, the last task would wait for an index for
   * ever.
   */
  async end(index: number, error?: Error): Promise<void> {
    const task = await this.of(index)
    this.#byIndex.set(index, undefined)
    if (task && this.#open.delete(task)) task.end(error)
  }

  /** Ends all tasks, and later ones at once. The first reason counts. */
  stop(error: Error): void {
    this.stopped ??= error
    this.#fail(error)
    for (const task of this.#open) task.end(this.stopped)
    this.#open.clear()
  }
}
