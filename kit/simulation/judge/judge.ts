/**
 * Watches one run of a scene: lets simulated time pass, checks what must hold, and tells a failure with its timeline.
 *
 * A check is a function that says what is wrong, or returns undefined.
 */
import { describeError, type Log } from '#kit/contracts/log.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { createRandom } from '#simulators/random.ts'
import { type PlayedStep, tellStory } from '../faults/story.ts'
import type { Write } from '../journal.ts'
import { describeWrite } from '../rules/explain.ts'
import { withUnhandledRejections } from '../unhandled-rejections.ts'
import { Activity, type Caller, NEVER_WAITS } from './activity.ts'
import { about, type Finding, type FullFinding, inFull } from './finding.ts'
import { LATE_MS, type Message, Messages, YOU } from './messages.ts'
import { seconds, Timeline } from './timeline.ts'

export type Check = () => Finding | undefined

export type { Caller }

/** Why a scene has failed. */
export interface Problem extends FullFinding {
  readonly atMs: number
  /** The call that was wrong. There is none if something is missing. */
  readonly caller: Caller
  /** If the scene has waited in vain: since when. */
  readonly missingSinceMs?: number
}

/** A simulated cluster is one. */
export interface SimulatedTime {
  readonly elapsedMs: number
  /** Calls `isDone` whenever something has happened. Returns false after the timeout. */
  runUntil(isDone: () => boolean, timeoutMs: number): Promise<boolean>
  readonly journal?: { onWrite(listener: (write: Write) => void): unknown }
}

const SILENT =
  'In this time, your code has made no call. Does it wait for something that never comes? ' +
  'Time is simulated here, so a timer of setTimeout is such a thing.'
const RETURNED = 'Your function has returned. A component never ends by itself, so it needs a loop.'
/** Errors of JavaScript itself. The others are refusals and lost connections, which every component meets. */
const isBug = (error: unknown) => error instanceof Error && /^(Type|Range|Reference|Syntax)Error$/.test(error.name)

export class Judge {
  readonly seed: number
  /** Counts the seeds of a test. */
  readonly round: number
  /** In a random stage: the numbers of the planned steps to play. Without it, all are played. */
  readonly onlySteps: readonly number[] | undefined
  /** In a random stage: the faults and changes so far. */
  readonly playedSteps: PlayedStep[] = []
  /** For the learner's code. It writes into the timeline. */
  readonly log: Log
  readonly timeline = new Timeline()
  readonly activity = new Activity(this)
  readonly messages = new Messages(
    () => this.nowMs,
    (message) => this.#recordIfLate(message),
  )
  /** A lesson draws its picture here. It is called whenever something has happened. */
  onMoment: ((world: SimulatedTime) => void) | undefined
  /** A world describes the moment of a problem here, as paragraphs of the report. */
  describeMoment: (finding: FullFinding) => string[] = () => []
  /** The component's signal has aborted. It may now end with an error, such as that of `signal.throwIfAborted()`. */
  hasAborted = false
  readonly #checks = new Set<Check>()
  #world: SimulatedTime | undefined
  /** The first one counts. */
  #problem: Problem | undefined
  #moment: string[] = []
  /** The call whose effect is happening right now. */
  #actingFor: Caller
  #thrown: unknown

  constructor(seed: number, round = seed, onlySteps?: readonly number[]) {
    this.seed = seed
    this.round = round
    this.onlySteps = onlySteps
    const write = (message: string, cause?: unknown) => {
      if (isBug(cause)) this.#thrown ??= cause
      const text = cause === undefined ? message : `${message}: ${describeError(cause)}`
      this.timeline.add(this.nowMs, `your log: ${text}`, 'log')
    }
    this.log = { info: write, warn: write, error: write }
  }

  /** In a graded run, the seed of a test stands for other numbers. */
  static ofSeed(seed: number, salt?: number): Judge {
    return new Judge(createRandom(seed, salt).below(2 ** 31), seed)
  }

  /** In a random stage, it does so only with `npm run lab 3.13 -- --seeds 5`. */
  static ofPlannedSeed(seed: number): Judge {
    return Judge.ofSeed(seed, Number(process.env.PLAN_SEED ?? 0))
  }

  /** A judge for the same run, with only these of its planned steps. */
  replayOf(steps: readonly number[] | undefined): Judge {
    return new Judge(this.seed, this.round, steps)
  }

  get nowMs(): number {
    return this.#world?.elapsedMs ?? 0
  }

  get problem(): Problem | undefined {
    return this.#problem
  }

  /** The error that has ended the learner's code, or else the first bug that it has logged. */
  get thrown(): unknown {
    return this.#thrown
  }

  /** For a seam, at the moment when the learner's code calls it. */
  caller(): Caller {
    return this.onMoment || this.hasAborted ? new Error().stack : undefined
  }

  /** Carries out the effect of a call. A problem that is reported meanwhile belongs to this call. */
  actFor<Result>(caller: Caller, effect: () => Result): Result {
    this.#actingFor = caller
    try {
      return effect()
    } finally {
      this.#actingFor = undefined
    }
  }

  /** From now on, time is this world's, and its writes go into the timeline. */
  follow(world: SimulatedTime): void {
    this.#world = world
    world.journal?.onWrite((write) => this.record(describeWrite(write)))
  }

  /** Tells the timeline what the scene does: "your scheduler crashes". */
  note(text: string): void {
    this.timeline.add(this.nowMs, `▶ ${text}`, 'note')
  }

  /** Tells the timeline what has happened in the world. */
  record(text: string): void {
    this.timeline.add(this.nowMs, text)
  }

  /**
   * Calls the learner's function. The scene fails if it throws, if its promise rejects, or if it calls the seams
   * without ever waiting.
   */
  start<Seams extends unknown[], Result>(component: (...seams: Seams) => Result, ...seams: Seams): Result {
    const end = (error: unknown) => this.reportUncaught(error)
    try {
      const result = this.activity.start(component, seams)
      if (result instanceof Promise) {
        result.then(() => {
          this.activity.returnedMs = this.nowMs
        }, end)
      }
      return result
    } catch (error) {
      end(error)
      throw error
    }
  }

  /** For an error that the learner's code has not caught. In a cluster, such an error ends the process. */
  reportUncaught(error: unknown): void {
    if (this.#problem || this.#isOrderlyEnd(error)) return
    this.#thrown = error
    // A bug is to be fixed, not survived.
    const rule = isBug(error) ? '' : ' A component must keep running, whatever fails.'
    this.report(about(YOU, `An error has ended your component.${rule}`))
  }

  /** From now on, this is checked whenever something has happened. Returns a function that ends it. */
  always(check: Check): () => void {
    this.#checks.add(check)
    return () => this.#checks.delete(check)
  }

  /** Waits until the check finds nothing wrong. */
  async eventually(check: Check, withinMs: number): Promise<void> {
    const missingSinceMs = this.nowMs
    this.activity.writes.clear()
    if (await this.runUntil(() => check() === undefined, withinMs)) return
    const finding = inFull(check() ?? 'It has taken too long.')
    this.failAsLate({ ...finding, message: `After ${withinMs / 1000} seconds: ${finding.message}` }, missingSinceMs)
  }

  /** Fails the scene because something has been missing since this time. */
  failAsLate(finding: FullFinding, missingSinceMs: number): never {
    this.#keep({ ...finding, atMs: this.nowMs, caller: undefined, missingSinceMs })
    throw this.#failure()
  }

  async run(ms: number): Promise<void> {
    await this.runUntil(() => false, ms)
  }

  /** Fails the scene, and ends the present wait. For listeners, which must not throw. */
  report(finding: Finding, caller = this.#actingFor): void {
    this.#keep({ ...inFull(finding), atMs: this.nowMs, caller })
  }

  fail(finding: Finding, caller?: Caller): never {
    this.report(finding, caller)
    throw this.#failure()
  }

  /** Plays a scene. A problem that was reported comes before the errors that follow from it. */
  async oversee(play: () => Promise<void>): Promise<void> {
    try {
      await withUnhandledRejections(play, (error) => {
        if (this.#isOrderlyEnd(error)) return
        if (this.#problem?.message !== NEVER_WAITS) this.#thrown ??= error
        this.report(about(YOU, 'An async function of yours has failed, and nothing has caught its error.'))
      })
    } catch (error) {
      if (!this.#problem) throw error
    }
    if (this.#problem) throw this.#failure()
  }

  #isOrderlyEnd(error: unknown): boolean {
    return this.hasAborted && !isBug(error)
  }

  #keep(problem: Problem): void {
    if (this.#problem) return
    this.#problem = problem
    this.#moment = this.describeMoment(problem)
  }

  #recordIfLate({ from, to, text, sentMs, fate }: Message): void {
    const waySeconds = Math.round((this.nowMs - sentMs) / 1000)
    if (fate === 'lost') this.record(`lost on its way from ${from} to ${to}: ${text}`)
    else if (this.nowMs - sentMs > LATE_MS) this.record(`reaches ${to} ${waySeconds} s late: ${text}`)
  }

  /** Returns false if the time has run out first. */
  async runUntil(isDone: () => boolean, timeoutMs: number): Promise<boolean> {
    if (!this.#world) throw new Error('The scene waits before it has called judge.follow.')
    const world = this.#world
    this.onMoment?.(world)
    const isOver = await world.runUntil(() => {
      this.onMoment?.(world)
      for (const check of this.#checks) {
        const finding = check()
        if (finding !== undefined) this.report(finding)
      }
      return this.#problem !== undefined || isDone()
    }, timeoutMs)
    if (this.#problem) throw this.#failure()
    return isOver
  }

  #failure(): Error {
    const thrown = this.#thrown
    if (isNotImplemented(thrown)) return thrown
    const { message, atMs, caller, missingSinceMs = -1 } = this.#problem!
    const { startedMs, lastCallMs, returnedMs } = this.activity
    const isSilent = startedMs !== undefined && lastCallMs <= missingSinceMs
    const threw = thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : String(thrown)
    const timeline = this.timeline.lines()
    const parts = [
      message,
      ...(isSilent ? [returnedMs === undefined ? SILENT : RETURNED] : []),
      ...(thrown === undefined ? [] : [`Your code threw ${threw}`]),
      ...(this.playedSteps.length === 0 ? [] : [['What has led to it:', ...tellStory(this.playedSteps)].join('\n')]),
      ...this.#moment,
      ...(timeline.length === 0 ? [] : [[`Timeline, until ${seconds(atMs)}:`, ...timeline].join('\n')]),
    ]
    const failure = new Error(parts.join('\n\n'))
    failure.name = 'AssertionError'
    // The report finds the learner's line in the stack. Each browser begins a frame in its own way.
    const lateCall = this.hasAborted ? caller : undefined
    const stack = (thrown instanceof Error ? thrown.stack : lateCall) ?? ''
    const frames = stack.split('\n').filter((line) => /:\d+:\d+\)?$/.test(line))
    if (frames.length > 0) failure.stack = [`AssertionError: ${failure.message}`, ...frames].join('\n')
    return failure
  }
}
