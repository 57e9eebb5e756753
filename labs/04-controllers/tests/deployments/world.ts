/** The world of the Deployment controller: a user who changes Deployments, and ReplicaSets that get their pods. */

import { hasFields } from '#kit/api/has-fields.ts'
import { controllerOf, type Deployment, objectKey, type ReplicaSet, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { FakeCluster } from '#simulation/judge/fake-cluster.ts'
import { about, type Finding, type FullFinding } from '#simulation/judge/finding.ts'
import type { Check, Judge } from '#simulation/judge/judge.ts'
import type { scenesIn } from '#simulation/judge/scenes.ts'
import { RecentPast } from '../support/recent-past.ts'
import { hasSameTemplate, imageOf, PlayedReplicaSets } from './replica-sets.ts'
import { type Limit, writeProblem } from './rules.ts'

export type DeploymentController = (context: Context) => Promise<void>
export type DefineScene = ReturnType<typeof scenesIn<DeploymentsWorld>>
type Template = NonNullable<Deployment['spec']>['template']

/** The guide gives the controller this time to act on a change. */
export const REACTION_MS = 30_000
/** The guide gives a rollout of a few pods this time. */
const ROLLOUT_MS = 60_000
/** The scene goes on for so long after a wrong write, to show where it leads. */
const AFTERMATH_MS = 1_000

export class DeploymentsWorld extends FakeCluster {
  readonly replicaSets = new PlayedReplicaSets(this)
  readonly past: RecentPast<Deployment> = new RecentPast(this, resources.deployments)
  /** The limits of a rolling update that this scene checks. */
  limits: readonly Limit[] = ['no gap', 'one extra pod']
  /** The first write that has broken a rule. */
  wrong: FullFinding | undefined
  /** By the uid of a ReplicaSet. */
  readonly #lastScaledMs = new Map<string, number>()
  /** By the uid of a Deployment. */
  readonly #lastSurpriseMs = new Map<string | undefined, number>()

  constructor(judge: Judge, controller: DeploymentController) {
    super(judge, (context) => judge.start(controller, context))
    const describeMoment = (finding: FullFinding) =>
      this.describeMoment(finding, [resources.deployments, resources.replicaSets])
    judge.describeMoment = describeMoment
    this.onChange(resources.pods, ({ isYours }) => {
      if (isYours) judge.report('You have written a pod. A Deployment controller only scales ReplicaSets.')
    })
    this.onChange<ReplicaSet>(resources.replicaSets, (change) => {
      const problem = change.isYours && !this.wrong && writeProblem(this, change)
      if (!problem) return
      this.wrong = about((change.after ?? change.before)!.metadata.uid, problem)
      // The report comes later, but shows the moment of this write.
      const moment = describeMoment(this.wrong)
      judge.describeMoment = () => moment
      this.server.onServed = ({ caller }) => {
        this.server.onServed = () => {}
        this.clock.setTimer(AFTERMATH_MS, () => judge.report(this.wrong!, caller))
      }
    })
    // This comes after the rules, which ask about earlier writes.
    this.onChange<ReplicaSet>(resources.replicaSets, ({ isYours, before, after }) => {
      if (!after || before?.spec?.replicas === after.spec?.replicas) return
      this.#lastScaledMs.set(after.metadata.uid, this.elapsedMs)
      if (isYours && this.past.isLate) this.noteSurprise(after)
    })
  }

  /** The ReplicaSet changes in a way that a controller which has just read it cannot expect. */
  noteSurprise(set: Stored<ReplicaSet>): void {
    this.#lastSurpriseMs.set(controllerOf(set)?.uid, this.elapsedMs)
  }

  lastSurpriseMs({ metadata }: Stored<Deployment>): number | undefined {
    return this.#lastSurpriseMs.get(metadata.uid)
  }

  /** When the ReplicaSet was created, or has last got another `spec.replicas`. It is 0 during its creation. */
  lastScaledMs({ metadata }: Stored<ReplicaSet>): number {
    return this.#lastScaledMs.get(metadata.uid) ?? 0
  }

  addDeployment(key: string, replicas: number, image = 'web:1'): void {
    const labels = { app: key.split('/').at(-1)! }
    const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image }] } }
    this.create<Deployment>(resources.deployments, key, {
      spec: { replicas, selector: { matchLabels: labels }, template },
    })
  }

  /** Starts the controller, and waits until the Deployment `web` has three ready pods of the image web:1. */
  async startWithWeb(): Promise<void> {
    this.addDeployment('web', 3)
    this.start()
    await this.rolledOut()
    await this.judge.run(1_000)
  }

  setImage(image: string): void {
    this.changeTemplate(`sets the image of web to ${image}`, ({ spec }) => {
      spec!.containers[0]!.image = image
    })
  }

  /** @param what completes "a user" */
  changeTemplate(what: string, edit: (template: Template) => void): void {
    this.judge.note(`a user ${what}`)
    this.change<Deployment>(resources.deployments, 'web', ({ spec }) => edit(spec!.template))
  }

  scale(replicas: number): void {
    this.judge.note(`a user scales web to ${replicas}`)
    this.change<Deployment>(resources.deployments, 'web', ({ spec }) => Object.assign(spec!, { replicas }))
  }

  deployment(key = 'web'): Stored<Deployment> {
    return this.get<Deployment>(resources.deployments, key)!
  }

  setsOf({ metadata }: Stored<Deployment>): Stored<ReplicaSet>[] {
    return this.list<ReplicaSet>(resources.replicaSets).filter((set) => controllerOf(set)?.uid === metadata.uid)
  }

  /** As `judge.eventually`, but it never ends between a wrong write and its report. */
  until(check: Check, withinMs = ROLLOUT_MS): Promise<void> {
    return this.judge.eventually(() => this.wrong ?? check(), withinMs)
  }

  /** Waits until the Deployment has as many pods as it wants, and all are ready and of its template. */
  rolledOut(key = 'web', withinMs = ROLLOUT_MS): Promise<void> {
    return this.until(() => this.whyNotRolledOut(this.deployment(key)), withinMs)
  }

  /** Waits until the status of `web` has these numbers. */
  rightStatus(wanted: Readonly<Record<string, number>>): Promise<void> {
    return this.until(() => this.whyWrongStatus(this.deployment(), wanted), REACTION_MS)
  }

  whyWrongStatus(deployment: Stored<Deployment>, wanted: Readonly<Record<string, number>>): Finding | undefined {
    const status: Record<string, unknown> = { ...deployment.status }
    const field = Object.keys(wanted).find((name) => !hasFields(status[name], wanted[name]))
    if (!field) return undefined
    const has = `The status of ${objectKey(deployment).replace('default/', '')} has ${field} ${status[field] ?? 0}.`
    return this.aboutStatus(`${has} The right number is ${wanted[field]}.`, deployment)
  }

  aboutStatus(message: string, deployment = this.deployment()): Finding {
    return about(deployment.metadata.uid, message, 'The status does not match the pods.')
  }

  whyNotRolledOut(deployment: Stored<Deployment>): Finding | undefined {
    const name = `The Deployment ${objectKey(deployment)}`
    const sets = this.setsOf(deployment)
    if (sets.length === 0) return about(missingSetId(deployment), `${name} owns no ReplicaSet, so it has no pods.`)
    const image = imageOf(deployment)
    const current = sets.find((set) => hasSameTemplate(set, deployment))
    if (!current) {
      const lacking = sets.some((set) => imageOf(set) === image) ? 'has a new template' : `wants the image ${image}`
      return about(missingSetId(deployment), `${name} ${lacking}, but none of its ReplicaSets has it.`)
    }
    for (const set of sets) {
      const wanted = set === current ? deployment.spec!.replicas : 0
      const aboutSet = (trouble: string) => about(set.metadata.uid, `The ReplicaSet for ${imageOf(set)} ${trouble}`)
      const wantsNow = set.spec?.replicas === 1 ? '1 pod' : `${set.spec?.replicas} pods`
      if (set.spec?.replicas !== wanted) return aboutSet(`wants ${wantsNow}. It should want ${wanted}.`)
      const pods = this.replicaSets.podsOf(set.metadata.uid)
      if (pods.length !== wanted || !pods.every(({ isReady }) => isReady)) return aboutSet('has not come to rest.')
    }
    return undefined
  }
}

/** In the picture, a box stands for the ReplicaSet that a Deployment lacks. */
export function missingSetId({ metadata }: Stored<Deployment>): string {
  return `${metadata.uid}/missing`
}
