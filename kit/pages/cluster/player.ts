/**
 * Lets the time of a session pass, and sends frames.
 *
 * A cluster needs milliseconds for what a person needs seconds to follow. So time stands still after each write, until the picture has
 * shown it. In a long burst of writes, these stops get shorter and shorter.
 */
import { describeError } from '#kit/contracts/log.ts'
import type { Problem } from '../picture/explanation.ts'
import { describeOverview } from './describe-overview.ts'
import type { Frame } from './messages.ts'
import type { Session } from './session.ts'

const TICK_MS = 100
const SHOW_MS = 900
/** So many writes of a burst get their full time. */
const BURST_WRITES = 12
/** Beyond so many, nobody can follow: time does not stop, and frames are rare. */
const FLOOD_WRITES = 60
const FLOOD_FRAME_MS = 500
/** Of simulated time. After it, a write begins a new burst. */
const BURST_GAP_MS = 3_000
/** *Next write* gives up after so much simulated time. It is longer than a pod stays on a failed node. */
const NEXT_WRITE_MS = 7 * 60_000
const MARKS_PER_FRAME = 300

export class Player {
  /** 0 while it is paused. */
  speed: number
  /** Shown with the session's own problems. */
  notice: Problem | undefined
  readonly session: Session
  readonly #send: (frame: Frame) => void
  readonly #isWatched: boolean
  readonly #sent = { marks: 0, overview: '', isFirst: true, isSecret: false }
  #burst = { writes: 0, lastMs: 0 }
  #seekUntilMs = 0
  #isStopped = false

  constructor(session: Session, options: { speed: number; isWatched: boolean; send: (frame: Frame) => void }) {
    this.session = session
    this.speed = options.speed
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

  /** Pauses after the next write. */
  seekNextWrite(): void {
    this.speed = 0
    this.#seekUntilMs = this.session.cluster.elapsedMs + NEXT_WRITE_MS
  }

  stop(): void {
    this.#isStopped = true
  }

  async play(): Promise<void> {
    const { chronicle } = this.session
    for (let shown = chronicle.majorCount; !this.#isStopped; ) {
      const beganMs = performance.now()
      // A request of the user may have written since the last frame.
      const hasNews = () => chronicle.majorCount > shown
      if (!this.#sent.isFirst) await this.#tick(hasNews, beganMs + (this.#isFlooded ? FLOOD_FRAME_MS : TICK_MS))
      if (this.#isStopped) return
      const showMs = hasNews() ? this.#timeToShow(chronicle.majorCount - shown) : 0
      shown = chronicle.majorCount
      this.#sendFrame(Math.max(showMs, SHOW_MS / 2))
      const restMs = this.speed > 0 && showMs > 0 ? showMs : TICK_MS - (performance.now() - beganMs)
      await new Promise((resolve) => setTimeout(resolve, restMs))
    }
  }

  /** A browser that cannot keep up runs the cluster more slowly, and still answers. */
  async #tick(hasNews: () => boolean, deadlineMs: number): Promise<void> {
    const { cluster, chronicle } = this.session
    chronicle.update()
    const ms = this.speed > 0 ? TICK_MS * this.speed : this.#seekUntilMs - cluster.elapsedMs
    const stopsAtNews = this.speed === 0 || (this.#showsWrites && !this.#isFlooded)
    const isDone = () => performance.now() > deadlineMs || (stopsAtNews && hasNews())
    try {
      if (ms > 0 && !isDone()) await this.session.advance(ms, isDone)
      if (this.speed > 0 || hasNews()) this.#seekUntilMs = 0
      if (cluster.elapsedMs - this.#burst.lastMs > BURST_GAP_MS) this.#burst.writes = 0
    } catch (error) {
      this.notice = { title: 'The cluster is paused', text: describeError(error) }
      this.speed = 0
      this.#seekUntilMs = 0
    }
  }

  #timeToShow(writes: number): number {
    if (!this.#showsWrites) return 0
    if (this.speed === 0) return SHOW_MS
    this.#burst = { writes: this.#burst.writes + writes, lastMs: this.session.cluster.elapsedMs }
    return (SHOW_MS / this.speed ** 0.25) * Math.min(1, BURST_WRITES / this.#burst.writes) ** 3
  }

  #sendFrame(showMs: number): void {
    const { cluster, chronicle, problems, isSecret, marks } = this.session
    if (isSecret !== this.#sent.isSecret) Object.assign(this.#sent, { marks: 0, isFirst: true })
    const overview = describeOverview(cluster, isSecret)
    const overviewText = JSON.stringify(overview)
    this.#send({
      isFirst: this.#sent.isFirst,
      nowMs: cluster.elapsedMs,
      speed: this.speed,
      showMs,
      overview: overviewText === this.#sent.overview ? undefined : overview,
      marks: marks.slice(-MARKS_PER_FRAME).filter(({ number }) => number >= this.#sent.marks),
      outages: isSecret ? [] : chronicle.outages,
      heartbeats: isSecret ? [] : [...chronicle.heartbeats],
      problems: [...(this.notice ? [this.notice] : []), ...(isSecret ? [] : problems())],
    })
    chronicle.heartbeats.clear()
    Object.assign(this.#sent, { marks: chronicle.count, overview: overviewText, isFirst: false, isSecret })
  }
}
