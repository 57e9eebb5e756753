/**
 * A shop lesson while it is played: the small cluster with the learner's files, the customers, a terminal, and the goals.
 *
 * Time passes only in `pass`. Commands and faults wait on the cluster's clock, so a page can call `pass` ten times a
 * second, and the gate as fast as it can.
 */

import type { Deployment } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { describeError } from '#kit/contracts/log.ts'
import { createContainerShell } from '#shop/container-shell.ts'
import { SHOP_IMAGES } from '#shop/images.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import type { ClusterOptions } from '#simulation/parts.ts'
import { fail, type Io } from '#simulation/terminal/program.ts'
import { createTerminal, type RunOptions, type Terminal } from '#simulation/terminal/terminal.ts'
import { Customers } from './customers.ts'
import { BEGIN, type Exercise, type Goal, MANIFEST, type World } from './exercise.ts'
import { History } from './history.ts'
import { type Observed, type OwnFile, smallCodeOf } from './own-files.ts'
import { runWithHints } from './shop-terminal.ts'

export interface ShopOptions {
  readonly exercise: Exercise
  readonly files: readonly OwnFile[]
  /** Default: the small cluster, with one store in memory in the place of etcd's three members. */
  readonly cluster?: ClusterOptions
}

export interface Announcement {
  readonly atMs: number
  readonly text: string
}

/** Goals are looked at so often. */
export const PASS_MS = 200
/** More pods, or more writes in ten seconds, stop the cluster. A shop needs far fewer. */
const MAX_PODS = 100
const MAX_WRITES = 1_000
const WRITES_WINDOW_MS = 10_000
/** With more, right code can reach these limits, too. Then the code is not to blame. */
const MAX_WANTED_PODS = 20

export class Shop implements World {
  readonly cluster: SimulatedCluster
  readonly customers: Customers
  readonly history: History
  readonly terminal: Terminal
  readonly goals: readonly Goal[]
  readonly observed: Observed
  readonly announcements: Announcement[] = []
  /** How many goals are reached. */
  reached = 0
  goalBeganMs = 0
  /** Why the next goal is not reached. */
  missing: string | undefined
  isInFault = false
  /** Why the cluster was stopped, and whether the learner has asked for too much. */
  halt: { readonly reason: string; readonly isByUser: boolean } | undefined
  #isJudged = false

  static async create(options: ShopOptions): Promise<Shop> {
    const observed: Observed = { acts: [] }
    const cluster: SimulatedCluster = await createCluster({
      small: true,
      etcd: 'quick',
      images: SHOP_IMAGES,
      canPull: () => false,
      containerShell: createContainerShell(() => cluster),
      journalLimit: MAX_WRITES + 1,
      smallCode: smallCodeOf(options.files, observed),
      ...options.cluster,
    })
    return new Shop(cluster, options.exercise.goals, observed)
  }

  private constructor(cluster: SimulatedCluster, goals: readonly Goal[], observed: Observed) {
    this.cluster = cluster
    this.goals = goals
    this.observed = observed
    this.customers = new Customers(cluster)
    this.history = new History(cluster.journal)
    this.terminal = createTerminal({
      cluster,
      sleep: (ms) => this.wait(ms),
      isInEditor: (path) => path === MANIFEST,
      commands: { [BEGIN]: (_args, io) => this.#begin(io) },
    })
  }

  get isDone(): boolean {
    return this.reached === this.goals.length
  }

  get manifest(): string {
    return this.terminal.files.get(MANIFEST) ?? ''
  }

  set manifest(text: string) {
    this.terminal.files.set(MANIFEST, text)
  }

  /** From now on, customers come and goals count. */
  admit(): void {
    this.customers.start()
    this.goalBeganMs = this.cluster.elapsedMs
    this.#isJudged = true
  }

  async pass(ms: number): Promise<void> {
    const endMs = this.cluster.elapsedMs + ms
    while (this.cluster.elapsedMs < endMs && !this.halt) {
      try {
        await this.cluster.runUntil(() => this.#isFlooded(), Math.min(PASS_MS, endMs - this.cluster.elapsedMs))
      } catch (error) {
        this.halt = { reason: describeError(error), isByUser: false }
      }
      this.halt ??= this.#runaway()
      this.#judge()
    }
  }

  /** Resolves with the exit code. The command ends only while time passes. */
  run(script: string, options: RunOptions & { signal: AbortSignal }): Promise<number> {
    return runWithHints(this.terminal, script, options)
  }

  /** Runs a command, and lets time pass until it has ended. After `limitMs`, it is interrupted. Resolves with its exit code. */
  async runToEnd(script: string, write: RunOptions['write'], limitMs: number): Promise<number | undefined> {
    const interrupt = new AbortController()
    const endMs = this.cluster.elapsedMs + limitMs
    let exitCode: number | undefined
    void this.run(script, { write, signal: interrupt.signal }).then((code) => {
      exitCode = code
    })
    while (exitCode === undefined && !this.halt) {
      await this.pass(PASS_MS)
      if (this.cluster.elapsedMs >= endMs) interrupt.abort()
    }
    return exitCode
  }

  wait(ms: number): Promise<void> {
    return new Promise((resolve) => this.cluster.clock.setTimer(ms, resolve))
  }

  announce(text: string): void {
    this.announcements.push({ atMs: this.cluster.elapsedMs, text })
  }

  #judge(): void {
    const goal = this.goals[this.reached]
    if (!this.#isJudged || !goal || !('missing' in goal)) return
    this.#conclude(goal.missing(this))
  }

  #conclude(missing: string | undefined): void {
    this.missing = missing
    if (missing !== undefined) return
    this.reached++
    this.goalBeganMs = this.cluster.elapsedMs
  }

  #begin(io: Io): number {
    const goal = this.goals[this.reached]
    if (this.isInFault) fail('It has begun already.')
    if (!this.goals.slice(this.reached).some((each) => 'play' in each)) fail('There is nothing to begin here.')
    if (goal && 'missing' in goal) fail(`First reach goal ${this.reached + 1}. ${this.missing ?? ''}`)
    io.out(`Watch the customers. (${BEGIN} is a command of these lessons, and not of Kubernetes.)\n`)
    void this.#playFaults()
    return 0
  }

  /** One fault follows the other, until the shop does not get through one. */
  async #playFaults(): Promise<void> {
    this.isInFault = true
    this.missing = undefined
    for (let goal = this.goals[this.reached]; goal && 'play' in goal; goal = this.goals[this.reached]) {
      this.#conclude(await goal.play(this).catch(describeError))
      if (this.missing !== undefined) break
    }
    this.isInFault = false
  }

  #isFlooded(): boolean {
    const oldest = this.cluster.journal.writes.at(-MAX_WRITES)
    return oldest !== undefined && oldest.atMs > this.cluster.elapsedMs - WRITES_WINDOW_MS
  }

  #runaway(): Shop['halt'] {
    const { cluster } = this
    const hasTooManyPods = cluster.list(resources.pods).length > MAX_PODS
    if (!hasTooManyPods && !this.#isFlooded()) return undefined
    const workloads = [resources.deployments, resources.replicaSets].flatMap((kind) => cluster.list<Deployment>(kind))
    const own = workloads.filter(({ metadata }) => !metadata.ownerReferences)
    const wanted = own.reduce((sum, { spec }) => sum + (spec?.replicas ?? 1), 0)
    if (wanted > MAX_WANTED_PODS) {
      return {
        reason: `You have asked for ${wanted} pods. This simulation has room for ${MAX_WANTED_PODS}.`,
        isByUser: true,
      }
    }
    const reason = hasTooManyPods
      ? `There are more than ${MAX_PODS} pods, although you have asked for ${wanted}.`
      : `There were ${MAX_WRITES} writes within ${WRITES_WINDOW_MS / 1000} seconds.`
    return { reason, isByUser: false }
  }
}
