/**
 * One run of the examination: the shop in the simulated small cluster, under the faults that one seed plans. It ends at
 * the first broken rule.
 *
 * Guarantee: the same code and the same `RunPlan` give the same run.
 */
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { describeError } from '#kit/contracts/log.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import { momentsOf, type PlannedStep, planFaults } from '#simulation/faults/plan.ts'
import type { PlayedStep } from '#simulation/faults/story.ts'
import type { ClusterOptions } from '#simulation/parts.ts'
import { isReady } from '#simulation/rules/pod-state.ts'
import type { Rule, Violation } from '#simulation/rules/rule.ts'
import { noExceptions, type RuleWatcher, watchRules } from '#simulation/rules/watch-rules.ts'
import { seededRandom } from '#simulation/seeded-entropy.ts'
import { createRandom } from '#simulators/random.ts'
import { SHOP } from '../../examples/shop/releases.ts'
import { SHOP_IMAGES, SHOP_NAME } from '../images.ts'
import { type Sample, Traffic } from '../traffic.ts'
import { CHANGES, MACHINE } from './changes.ts'
import { describeFailure } from './failure.ts'
import { FaultEnds } from './fault-ends.ts'
import { type Action, FAULTS, LONG_OUTAGES } from './faults.ts'
import { Notes } from './notes.ts'
import { clusterWorks, examRules, notesStay, shopPods, shopServes } from './rules.ts'
import type { ExamRun, RunPlan } from './run.ts'

export interface ExamOptions extends Pick<ClusterOptions, 'smallCode' | 'restoreRaft'> {
  /** The text of our manifest of the shop. */
  readonly manifest: string
  /** Is called for each simulated second. */
  onProgress?(): void
}

const BEAT_MS = 1_000
const REST_MS = 40_000
const NOTE = 'note'
/** The shop serves if no customer has been turned away for so long. */
const SERVING_MS = 15_000
/** The deadlines of the controllers, the scheduler, the kubelet and the proxy, one after the other, and some reserve. */
const SERVES_WITHIN_MS = 180_000
/** A kubelet may wait so long before the third restart of a container. */
const LONGEST_BACKOFF_MS = 300_000
const SETTLES_WITHIN_MS = LONGEST_BACKOFF_MS + SERVES_WITHIN_MS
const CHECK_EVERY_MS = 10_000
/** Right components need a few hundred writes for a run. */
const MAX_WRITES = 5_000

export async function playExam(plan: RunPlan, options: ExamOptions): Promise<ExamRun> {
  const cluster = await createCluster({
    ...options,
    seed: plan.seed,
    small: true,
    machine: MACHINE,
    images: SHOP_IMAGES,
  })
  const stopRecording = cluster.recordUnhandledRejections()
  const player = new Player(cluster, options)
  const violation = await player.play(plan)
  await stopRecording()
  const { story, rules } = player
  return {
    steps: story.map(({ number }) => number),
    story,
    violation: violation && describeFailure(violation, cluster, rules.history),
  }
}

/** Even seeds have only outages of the API server, because it takes many lengths of them to find a mistake. */
function stepsOf(seed: number): PlannedStep[] {
  const round = Math.floor(seed / 2)
  const faults = seed % 2 === 0 ? { outage: LONG_OUTAGES[round % LONG_OUTAGES.length]! } : FAULTS
  const changes = { ...CHANGES, [NOTE]: { canBeSteady: true } }
  const offers = { faults, changes, beatMs: BEAT_MS, restMs: REST_MS }
  return planFaults(seededRandom(seed, 'plan'), offers, round)
}

/** Ends a run. */
class BrokenRule extends Error {
  readonly violation: Violation

  constructor(violation: Violation) {
    super(violation.message)
    this.violation = violation
  }
}

class Player {
  readonly story: PlayedStep[] = []
  readonly rules: RuleWatcher
  readonly #cluster: SimulatedCluster
  readonly #options: ExamOptions
  readonly #notes: Notes
  readonly #faults = new FaultEnds()
  /** The end of the last fault or change. The deadlines count from here. */
  #calmFromMs = 0
  #lastRefusal: Sample | undefined

  constructor(cluster: SimulatedCluster, options: ExamOptions) {
    this.#cluster = cluster
    this.#options = options
    this.#notes = new Notes(cluster)
    this.rules = watchRules(cluster, examRules(this.#faults))
  }

  async play(plan: RunPlan): Promise<Violation | undefined> {
    try {
      await this.#openShop()
      await this.#playSteps(plan)
      await this.#finish()
      return undefined
    } catch (error) {
      if (error instanceof BrokenRule) return error.violation
      return { rule: clusterWorks, message: describeError(error), atMs: this.#cluster.elapsedMs }
    }
  }

  async #openShop(): Promise<void> {
    const cluster = this.#cluster
    if (!cluster.isReady) this.#fail(clusterWorks, 'The nodes have not become ready, although there was no fault')
    await applyManifest(cluster, this.#options.manifest)
    const { clusterIP } = (await cluster.client.get<Service>(resources.services, SHOP)).spec ?? {}
    const route = { name: SHOP.name, url: `http://${clusterIP}/`, expect: SHOP_NAME, everyMs: BEAT_MS }
    const traffic = new Traffic(cluster, [route], (sample) => {
      if (!sample.ok) this.#lastRefusal = sample
    })
    traffic.start()
    await this.#awaitShop()
  }

  async #playSteps({ seed, only, delayMs = 0 }: RunPlan): Promise<void> {
    const cluster = this.#cluster
    const steps = stepsOf(seed).filter(({ number }) => only?.includes(number) ?? true)
    let startMs = cluster.elapsedMs + delayMs
    for (const { atMs, step, isEnd } of momentsOf(steps, BEAT_MS)) {
      await this.#runTo(startMs + atMs)
      if (isEnd) continue
      // After a rest, the shop must have recovered. Otherwise, the next fault could hide that it never would.
      if (cluster.elapsedMs >= this.#calmFromMs + REST_MS) {
        await this.#awaitShop()
        startMs = cluster.elapsedMs - atMs
      }
      await this.#playStep(step)
    }
  }

  async #playStep(step: PlannedStep): Promise<void> {
    const cluster = this.#cluster
    const { number, type, lengthMs } = step
    const atMs = cluster.elapsedMs
    const action = type === 'fault' ? await this.#chooseFault(step) : await this.#chooseChange(step)
    if (!action) return
    let { text } = action
    for (const move of action.moves) {
      const { code = 200 } = (await cluster.play(move)) ?? {}
      if (code >= 400) text = `${action.text}, and gets the error ${code}`
    }
    if (this.story.every((played) => played.number !== number)) this.story.push({ number, type, atMs, lengthMs, text })
    this.#calmFromMs = Math.max(this.#calmFromMs, cluster.elapsedMs + (type === 'fault' ? lengthMs : 0))
  }

  async #chooseFault({ kind, seed, lengthMs }: PlannedStep): Promise<Action | undefined> {
    const fault = FAULTS[kind]!
    if (fault.followsWrite) await this.#notes.write()
    const action = fault.begin(this.#cluster, createRandom(seed, 0), lengthMs)
    return this.#faults.admit(action, this.#cluster.elapsedMs, lengthMs) ? action : undefined
  }

  async #chooseChange({ kind, seed }: PlannedStep): Promise<Action | undefined> {
    if (kind !== NOTE) return CHANGES[kind]!.make(this.#cluster, createRandom(seed, 0))
    await this.#notes.write()
    return { text: "the user tries to add an annotation to the shop's Deployment", moves: [] }
  }

  async #finish(): Promise<void> {
    const cluster = this.#cluster
    await this.#awaitShop()
    for (;;) {
      const [violation] = await this.rules.checkEnd()
      if (!violation) break
      if (cluster.elapsedMs > this.#calmFromMs + SETTLES_WITHIN_MS) {
        const message = `${SETTLES_WITHIN_MS / 1000} s after the last fault or change, ${violation.message}`
        throw new BrokenRule({ ...violation, message })
      }
      await this.#runTo(cluster.elapsedMs + CHECK_EVERY_MS)
    }
    // A rollout may have ended only now.
    this.#calmFromMs = cluster.elapsedMs
    await this.#awaitShop()
  }

  /** Waits until all faults are over and the shop serves, and then reads the notes. */
  async #awaitShop(): Promise<void> {
    const cluster = this.#cluster
    const servesFromMs = () => Math.max(this.#calmFromMs, this.#lastRefusal?.atMs ?? 0)
    while (cluster.elapsedMs < servesFromMs() + SERVING_MS) {
      await this.#runTo(cluster.elapsedMs + BEAT_MS)
      const withinMs = SERVES_WITHIN_MS + (this.#mayBeInBackoff() ? LONGEST_BACKOFF_MS : 0)
      if (servesFromMs() <= this.#calmFromMs + withinMs) continue
      const pods = shopPods(cluster)
      const message =
        `After ${withinMs / 1000} s without a fault or a change, customers still get "${this.#lastRefusal?.error}". ` +
        `The shop has ${pods.length} pods, of which ${pods.filter(isReady).length} are ready`
      this.#fail(shopServes, message)
    }
    const loss = await this.#notes.findLoss()
    if (loss) this.#fail(notesStay, loss)
  }

  #mayBeInBackoff(): boolean {
    const containers = shopPods(this.#cluster).flatMap(({ status }) => status?.containerStatuses ?? [])
    return containers.some(({ restartCount, state }) => restartCount >= 2 && !state?.running)
  }

  async #runTo(untilMs: number): Promise<void> {
    const cluster = this.#cluster
    while (cluster.elapsedMs < untilMs) {
      await cluster.run(Math.min(BEAT_MS, untilMs - cluster.elapsedMs))
      this.#options.onProgress?.()
      // An error counts only by what follows from it. The report shows it then.
      const violation = this.rules.violations().find(({ rule }) => rule !== noExceptions)
      if (violation) throw new BrokenRule(violation)
      if (this.rules.history.changeCount > MAX_WRITES) {
        this.#fail(clusterWorks, `The components have made ${MAX_WRITES} writes, and go on writing`)
      }
    }
  }

  #fail(rule: Rule, message: string): never {
    throw new BrokenRule({ rule, message, atMs: this.#cluster.elapsedMs })
  }
}
