/** One run of a story: a simulated cluster with our components, and the record of what happens in it. */
import { manifestWith } from '#course/switches/manifest.ts'
import { inColumns, type Period, type Setting, type Situation, sum } from '#course/switches/recording.ts'
import { Traffic } from '#shop/traffic.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import type { ClusterOptions } from '#simulation/parts.ts'
import { createTerminal } from '#simulation/terminal/terminal.ts'
import { groupDecisions, type SeenDecision, type TimedDecision } from './decisions.ts'
import { PodRows } from './pod-rows.ts'
import type { Story, Timeline } from './story.ts'

export interface Totals {
  readonly good: number
  readonly bad: number
  readonly closedSeconds: number
  /** For each second, how many pods existed, and how many of them were ready and answered. */
  readonly existing: readonly number[]
  readonly serving: readonly number[]
}

/** A run of up to this length keeps its counts for each second, so that a figure can enlarge its beginning. */
const DETAILED_SECONDS = 300

export class Stage {
  /** It exists after `open`. */
  cluster!: SimulatedCluster
  readonly pods = new PodRows()
  readonly seconds: number
  readonly #story: Story
  readonly #setting: Setting
  readonly #seed: number
  readonly #periods: Period[] = []
  readonly #decisions: TimedDecision[] = []
  readonly #counts: Record<'good' | 'bad', number[]>
  #beginMs = Number.POSITIVE_INFINITY

  constructor(story: Story, { seconds }: Situation, setting: Setting, seed: number) {
    this.seconds = seconds
    this.#story = story
    this.#setting = setting
    this.#seed = seed
    this.#counts = { good: Array(seconds).fill(0), bad: Array(seconds).fill(0) }
  }

  /** The second of the figure. It is negative before `begin`. */
  get now(): number {
    return Math.floor((this.cluster.elapsedMs - this.#beginMs) / 1000)
  }

  /** Starts the cluster, and applies the manifest. @param prepare runs between the two */
  async open(options: ClusterOptions, prepare?: () => Promise<void>): Promise<void> {
    this.cluster = await createCluster({ seed: this.#seed, leaderElection: false, ...options })
    if (prepare) await prepare()
    await applyManifest(this.cluster, manifestWith(this.#story, this.#setting))
  }

  /** Sends customers to the shop's Service. @param rate their requests per second */
  sendCustomers(samplesPerSecond: number, rate: () => number = () => samplesPerSecond): void {
    const route = { name: 'shop', url: 'http://shop/', expect: 'shop', everyMs: 1000 / samplesPerSecond, rate }
    new Traffic(this.cluster, [route], ({ ok }) => this.count(ok ? 'good' : 'bad', rate() / samplesPerSecond)).start()
  }

  /** Lets the cluster run until it has this age, and begins the figure. */
  async begin(ageSeconds: number): Promise<void> {
    const { cluster } = this
    await cluster.run(ageSeconds * 1000 - cluster.elapsedMs)
    this.#beginMs = cluster.elapsedMs
    cluster.journal.onWrite((write) => {
      for (const decision of this.#story.decisions.flatMap((read) => read(write) ?? [])) this.noteDecision(decision)
    })
    const observe = () => {
      if (this.#isInFigure) this.pods.observe(cluster, this.now)
      cluster.clock.setTimer(1000, observe)
    }
    // In the middle of each second, so that a bar is equally likely to be too short and too long.
    cluster.clock.setTimer(500, observe)
  }

  async runTo(second: number): Promise<void> {
    await this.cluster.run(Math.max(0, this.#beginMs + second * 1000 - this.cluster.elapsedMs))
  }

  /** Types a command. Returns false if it is still waiting when the figure ends, and throws if it fails. */
  async type(command: string, onOutput?: (text: string) => void): Promise<boolean> {
    const { cluster } = this
    const interruption = new AbortController()
    const sleep = async (ms: number) => {
      await cluster.run(ms)
      if (this.now >= this.seconds) interruption.abort()
    }
    let output = ''
    const write = (text: string) => {
      output += text
      onOutput?.(text)
    }
    const exitCode = await createTerminal({ cluster, sleep }).run(command, { write, signal: interruption.signal })
    if (exitCode !== 0 && !interruption.signal.aborted) throw new Error(`"${command}" has failed: ${output}`)
    return exitCode === 0
  }

  /** Notes something that the situation does now, or has done since the second `from`. */
  notePeriod(text: string, from = this.now): void {
    if (from < this.seconds) this.#periods.push({ from, to: Math.min(this.now, this.seconds), text })
  }

  noteDecision(decision: SeenDecision): void {
    if (this.#isInFigure) this.#decisions.push({ ...decision, at: this.now })
  }

  count(result: 'good' | 'bad', amount = 1): void {
    // A sample stands for the time before it, so one at a full second belongs to the second that has just ended.
    const second = Math.ceil((this.cluster.elapsedMs - this.#beginMs) / 1000) - 1
    if (second >= 0 && second < this.seconds) this.#counts[result][second]! += amount
  }

  async finish(): Promise<Totals> {
    await this.runTo(this.seconds)
    const [error] = this.cluster.errors
    if (error) throw new Error('A component has thrown an error during the run.', { cause: error })
    const { good, bad } = this.#counts
    const { existing, serving } = this.pods
    const closedSeconds = serving.filter((pods, second) => pods === 0 && good[second] === 0).length
    return { good: Math.round(sum(good)), bad: Math.round(sum(bad)), closedSeconds, existing, serving }
  }

  timeline(): Timeline {
    const { rows, rowOfPod } = this.pods.arrange(this.#story.labelOf)
    const kept = (counts: number[]) => (this.seconds > DETAILED_SECONDS ? inColumns(counts) : counts).map(Math.round)
    return {
      rows,
      periods: this.#periods,
      decisions: groupDecisions(this.#decisions, rowOfPod),
      good: kept(this.#counts.good),
      bad: kept(this.#counts.bad),
    }
  }

  get #isInFigure(): boolean {
    return this.now >= 0 && this.now < this.seconds
  }
}
