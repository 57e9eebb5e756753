/** The world of the small scheduler: nodes, pods, and the rules that every binding must keep. */

import { rulesOfUser } from '#apiserver/given/bootstrap/roles.ts'
import { hasFields } from '#kit/api/has-fields.ts'
import { type Node, objectKey, type Pod, type PodSpec } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { FakeCluster } from '#simulation/judge/fake-cluster.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import { BindingRules, podsOn, whyNotFitting } from './small-rules.ts'

export type Scheduler = (context: Context) => Promise<void>
type Amounts = Readonly<Record<string, string>>

/** The guide gives a scheduler this time to act on a change. */
export const REACTION_MS = 30_000

const ONLY_THE_REASON =
  'A scheduler may only write the condition PodScheduled, and only while its pod waits for a node.'

export class SchedulerWorld extends FakeCluster {
  constructor(judge: Judge, scheduler: Scheduler) {
    super(judge, (context) => judge.start(scheduler, context))
    judge.describeMoment = (finding) => this.describeMoment(finding, [resources.nodes, resources.pods])
    this.server.permissions = {
      rules: rulesOfUser('system:kube-scheduler'),
      advice: 'A scheduler reads pods and nodes, and sets spec.nodeName by creating a Binding.',
    }
    const rules = new BindingRules(this)
    this.onChange<Pod>(resources.pods, ({ isYours, before, after }) => {
      if (!isYours) return
      if (!before || !after || after.metadata.deletionTimestamp !== before.metadata.deletionTimestamp) {
        return judge.report('You have deleted a pod. A scheduler only binds pods.')
      }
      const node = after.spec?.nodeName
      if (!node && !differsOnlyInPodScheduled(before, after)) {
        const { uid, name } = after.metadata
        return judge.report(about(uid, `You have changed the status of the pod ${name}. ${ONLY_THE_REASON}`))
      }
      if (!node || before.spec?.nodeName) return
      if (typeof node !== 'string') {
        const advice = "A binding needs the node's name, and not the node or a promise."
        return judge.report(`You have bound the pod ${after.metadata.name} to something that is no string. ${advice}`)
      }
      const problem = rules.whyWrong(after, node)
      if (!problem) return
      const { uid, name } = after.metadata
      judge.report(about(uid, `You have bound the pod ${name} to ${node}, but ${problem}.`))
    })
    this.server.onServed = ({ verb, resource, subresource, namespace, name }) => {
      if (verb !== 'update' || resource !== resources.pods) return
      const spec = this.get<Pod>(resources.pods, `${namespace}/${name}`)?.spec
      const isWaiting = spec?.schedulerName === 'default-scheduler' && !spec.nodeName
      // The listener above checks what this write has changed.
      if (!isWaiting) judge.report(`You have changed the ${subresource} of the pod ${name}. ${ONLY_THE_REASON}`)
    }
  }

  addNode(name: string, allocatable: Amounts = {}, more: Node = {}): void {
    const conditions = [
      { type: 'MemoryPressure', status: 'False' },
      { type: 'Ready', status: 'True' },
    ]
    const status = { allocatable: { cpu: '4', memory: '8Gi', pods: '110', ...allocatable }, conditions, ...more.status }
    this.create<Node>(resources.nodes, name, { spec: {}, ...more, status })
  }

  setReady(name: string, status: 'True' | 'False' | 'Unknown'): void {
    this.judge.note(status === 'True' ? `${name} is ready` : `${name} is not ready`)
    this.change<Node>(resources.nodes, name, (node) => {
      node.status!.conditions!.find(({ type }) => type === 'Ready')!.status = status
    })
  }

  /** @param requests of each container */
  addPod(key: string, requests: readonly Amounts[] = [{}], spec: Partial<PodSpec> = {}): void {
    const containers = requests.map((amounts, at) => ({
      name: `container-${at + 1}`,
      image: 'demo',
      resources: Object.keys(amounts).length > 0 ? { requests: amounts } : {},
    }))
    this.create<Pod>(resources.pods, key, { spec: { schedulerName: 'default-scheduler', containers, ...spec } })
  }

  aboutPod(key: string, message: string, caption?: string): Finding {
    return about(this.uidOf(resources.pods, key), message, caption)
  }

  removePod(key: string): void {
    this.delete(resources.pods, key, { gracePeriodSeconds: 0 })
  }

  /** Waits until no pod waits that fits somewhere. */
  allBound(withinMs = REACTION_MS, except?: string): Promise<void> {
    return this.judge.eventually(() => {
      for (const pod of this.list<Pod>(resources.pods)) {
        if (pod.spec?.nodeName || pod.metadata.name === except) continue
        const node = this.list<Node>(resources.nodes).find(
          (each) => !whyNotFitting(pod, each, podsOn(this, each.metadata.name)),
        )
        const name = objectKey(pod).replace(/^default\//, '')
        if (!node) continue
        return about(pod.metadata.uid, `The pod ${name} has no node, although it fits on ${node.metadata.name}.`)
      }
      return undefined
    }, withinMs)
  }
}

/** Compares the statuses of two versions of a pod. */
function differsOnlyInPodScheduled(before: Pod, after: Pod): boolean {
  const restOf = ({ status }: Pod) => ({
    ...status,
    conditions: status?.conditions?.filter(({ type }) => type !== 'PodScheduled') ?? [],
  })
  return hasFields(restOf(before), restOf(after)) && hasFields(restOf(after), restOf(before))
}
