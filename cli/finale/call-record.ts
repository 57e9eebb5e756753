/** Which of the learner's functions the components have called, and when. It reads what they report in their logs. */
import { isPart } from '#course/runner/reports/running-parts.ts'

export interface Call {
  /** The program, such as "kubelet". Its processes on all nodes count as one. */
  readonly program: string
  /** "labs/03-scheduler/src/queue.ts:SchedulingQueue.add" */
  readonly name: string
}

export class CallRecord {
  /** When each function was last called, by its name. */
  readonly #lastCallMs = new Map<string, number>()
  /** The functions of the present act, each with the time of its last call before the act. */
  #ofAct = new Map<string, Call & { readonly calledBeforeMs: number }>()

  /** How many different functions have run. */
  get count(): number {
    return this.#lastCallMs.size
  }

  /** Helpers do not count, and neither do the finished functions that came with a stub. */
  add(call: Call, nowMs: number): void {
    if (!isPart(call.name)) return
    const calledBeforeMs = this.#lastCallMs.get(call.name) ?? -1
    if (!this.#ofAct.has(call.name)) this.#ofAct.set(call.name, { ...call, calledBeforeMs })
    this.#lastCallMs.set(call.name, nowMs)
  }

  beginAct(): void {
    this.#ofAct = new Map()
  }

  /** By program, the symbols that were called since `beginAct`. Those that had been idle for longest come first. */
  calledInAct(): Map<string, string[]> {
    const byProgram = new Map<string, string[]>()
    const calls = [...this.#ofAct.values()].sort((a, b) => a.calledBeforeMs - b.calledBeforeMs)
    for (const { program, name } of calls) {
      byProgram.set(program, [...(byProgram.get(program) ?? []), name.split(':')[1]!])
    }
    return byProgram
  }
}
