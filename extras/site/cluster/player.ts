/**
 * Lets the time of a session pass, and sends frames.
 *
 * A cluster needs milliseconds for what a person needs seconds to follow. So time stands still after each write, until
 * the picture has shown it. In a long burst of writes, these stops get shorter and shorter.
 */
import { describeError } from '#kit/contracts/log.ts'
import type { Problem } from '#pages/picture/explanation.ts'
import { describeOverview } from '#pages/simulated-run/describe-overview.ts'
import type { Frame } from './messages.ts'
import type { Session } from './session.ts'

const TICK_MS = 100
const SHOW_MS = 900
/** So many writes of a burst get their full time. */
const BURST_WRITES = 12
/** Beyond so many, nobody can follow: time does not stop, and frames are rare. */
const FLOOD_WRITES = 30
const FLOOD_FRAME_MS = 500
/** After so much simulated time without a write, a new burst begins. */
const BURST_GAP_MS = 3_000
/** *Next write* gives up after so much simulated time. It is longer than a pod stays on a failed node. */
const NEXT_WRITE_MS = 7 * 60_000
const MARKS_PER_FRAME = 300

export class Player {
  /** Shown with the session's own problems. */
  notice: Problem | undefined
  readonly session: Session
  readonly #send: (frame: Frame) => void
  readonly #isWatched: boolean
  readonly #sent = { marks: 0, overview: '', isFirst: true, isSecret: false }
  /** It is 0 during a pause. */
  #speed: number
  /** How many marks that are not minor the page has shown. */
  #shown = 0
  /** Ends the present tick and the rest after it, so that a click is answered at once. */
  #hurry = new AbortController()
  #burst = { writes: 0, lastMs: 0 }
  #seekUntilMs = 0
  #isStopped = false

  constructor(session: Session, options: { speed: number; isWatched: boolean; send: (frame: Frame) => void }) {
    this.session = session
    this.#speed = options.speed
    this.#isWatched = options.isWatched
    this.#send = options.send
  }

  /** Whether anybody sees the writes. */
  get #showsWrites(): boolean {
    return this.#isWatched && !this.session.isSecret
  }

  get #isFlooded(): boolean {
    return this.#burst.writes > FLOOD_WRITES
  }

  get speed(): number {
    return this.#speed
  }

  setSpeed(speed: number): void {
    this.#speed = speed
    this.#seekUntilMs = 0
    this.#hurry.abort()
  }

  /** Pauses after the next write. */
  seekNextWrite(): void {
    this.setSpeed(0)
    this.#seekUntilMs = this.#nowMs + NEXT_WRITE_MS
  }

  /** Pauses, and shows an earlier time. Returns false if that time is not recorded any more. */
  lookBack(toMs: number): boolean {
    if (!this.session.lookBack(toMs)) return false
    this.setSpeed(0)
    this.notice = undefined
    this.#shown = this.session.majorCount
    Object.assign(this.#sent, { marks: 0, isFirst: true })
    this.#sendFrame(SHOW_MS / 2)
    return true
  }

  stop(): void {
    this.#isStopped = true
    this.#hurry.abort()
  }

  async play(): Promise<void> {
    this.#shown = this.session.majorCount
    while (!this.#isStopped) {
      const beganMs = performance.now()
      this.#hurry = new AbortController()
      if (!this.#sent.isFirst) await this.#tick(beganMs + (this.#isFlooded ? FLOOD_FRAME_MS : TICK_MS))
      if (this.#isStopped) return
      const showMs = this.#hasNews ? this.#timeToShow(this.session.majorCount - this.#shown) : 0
      this.#shown = this.session.majorCount
      this.#sendFrame(Math.max(showMs, SHOW_MS / 2))
      const tickLeftMs = TICK_MS - (performance.now() - beganMs)
      await rest(this.#speed > 0 && showMs > 0 ? showMs : tickLeftMs, this.#hurry.signal)
    }
  }

  get #nowMs(): number {
    return this.session.pastMs ?? this.session.cluster.elapsedMs
  }

  /** A request of the user may also have written since the last frame. */
  get #hasNews(): boolean {
    return this.session.majorCount > this.#shown
  }

  /** A browser that cannot keep up runs the cluster more slowly, and still answers. */
  async #tick(deadlineMs: number): Promise<void> {
    this.session.markLog.update()
    const { signal } = this.#hurry
    const ms = this.#speed > 0 ? TICK_MS * this.#speed : this.#seekUntilMs - this.#nowMs
    const stopsAtNews = this.#speed === 0 || (this.#showsWrites && !this.#isFlooded)
    const isDone = () => signal.aborted || performance.now() > deadlineMs || (stopsAtNews && this.#hasNews)
    try {
      if (ms > 0 && !isDone()) await this.session.advance(ms, isDone)
      if (this.#hasNews && !signal.aborted) this.#seekUntilMs = 0
      if (Math.abs(this.#nowMs - this.#burst.lastMs) > BURST_GAP_MS) this.#burst.writes = 0
    } catch (error) {
      if (this.session.pastMs !== undefined) return
      this.notice = { title: 'The cluster is paused', text: describeError(error) }
      this.#speed = 0
      this.#seekUntilMs = 0
    }
  }

  #timeToShow(writes: number): number {
    if (!this.#showsWrites) return 0
    if (this.#speed === 0) return SHOW_MS
    this.#burst = { writes: this.#burst.writes + writes, lastMs: this.#nowMs }
    return (SHOW_MS / this.#speed ** 0.25) * Math.min(1, BURST_WRITES / this.#burst.writes) ** 3
  }

  #sendFrame(showMs: number): void {
    const { state, markLog, problems, isSecret, marks, outages, pastMs } = this.session
    const isLive = !isSecret && pastMs === undefined
    if (isSecret !== this.#sent.isSecret) Object.assign(this.#sent, { marks: 0, isFirst: true })
    const overview = describeOverview(state, isSecret)
    const overviewText = JSON.stringify(overview)
    this.#send({
      isFirst: this.#sent.isFirst,
      nowMs: state.elapsedMs,
      speed: this.#speed,
      laterChanges: this.session.laterChanges,
      showMs,
      overview: overviewText === this.#sent.overview ? undefined : overview,
      marks: marks.slice(-MARKS_PER_FRAME).filter(({ number }) => number >= this.#sent.marks),
      outages,
      heartbeats: isLive ? [...markLog.heartbeats] : [],
      problems: [...(this.notice ? [this.notice] : []), ...(isLive ? problems() : [])],
    })
    markLog.heartbeats.clear()
    Object.assign(this.#sent, {
      marks: (marks.at(-1)?.number ?? -1) + 1,
      overview: overviewText,
      isFirst: false,
      isSecret,
    })
  }
}

/** Waits for the time, or until the signal is aborted. It always yields to the event loop. */
function rest(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, signal.aborted ? 0 : ms)
    signal.addEventListener('abort', () => resolve())
  })
}
