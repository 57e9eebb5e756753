/** `kubectl describe`: an object in words, and its Events. Source: kubectl `pkg/describe`, for the layout. */
import type { ApiObject, CoreEvent } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { lastSeen, oldestFirst } from '../events.ts'
import { nothingFound } from '../get.ts'
import { command, type Kubectl } from '../kubectl.ts'
import { select, wantedBy } from '../select.ts'
import { isCustom, type Target } from '../types.ts'
import { describeAny } from './generic.ts'
import { describeNode } from './node.ts'
import {
  describeClaim,
  describeConfigMap,
  describeNamespace,
  describeQuota,
  describeSecret,
  describeService,
} from './others.ts'
import { describePod } from './pod.ts'
import { type Lines, render, section } from './text.ts'
import {
  describeAutoscaler,
  describeBudget,
  describeDaemonSet,
  describeDeployment,
  describeJob,
  describeReplicaSet,
  describeStatefulSet,
} from './workloads.ts'

const DESCRIBERS: Record<string, (object: never, kubectl: Kubectl) => Lines | Promise<Lines>> = {
  Pod: describePod,
  Node: describeNode,
  Deployment: describeDeployment,
  ReplicaSet: describeReplicaSet,
  StatefulSet: describeStatefulSet,
  DaemonSet: describeDaemonSet,
  Job: describeJob,
  HorizontalPodAutoscaler: describeAutoscaler,
  PodDisruptionBudget: describeBudget,
  Service: describeService,
  PersistentVolumeClaim: describeClaim,
  Namespace: describeNamespace,
  ResourceQuota: describeQuota,
  ConfigMap: describeConfigMap,
  Secret: describeSecret,
}
const WITHOUT_EVENTS = ['Namespace', 'ResourceQuota', 'Secret']

export const describe = command({
  usage: 'TYPE [NAME…]',
  flags: 'l|selector= f|filename= A|all-namespaces show-events',
  async run(kubectl) {
    const texts: string[] = []
    const { targets, isByPrefix } = await targetsOf(kubectl)
    const asked = kubectl.args.get('show-events')
    // Without the flag, only a single object that was named in full shows its Events.
    const showsEvents = kubectl.args.has('show-events') || (asked !== 'false' && targets.length === 1 && !isByPrefix)
    for (const target of targets) {
      const { resource, object } = target
      const describer = (!isCustom(resource) && DESCRIBERS[resource.kind]) || describeAny
      texts.push(
        render([
          await describer(object as never, kubectl),
          showsEvents && !WITHOUT_EVENTS.includes(resource.kind) && (await eventsOf(object, kubectl)),
        ]),
      )
    }
    kubectl.io.out(texts.join('\n\n'))
    if (texts.length === 0 && !kubectl.hasFailed)
      kubectl.io.err(nothingFound((await wantedBy(kubectl, kubectl.args.words))[0]!))
  },
})

/** The beginning of a name is enough. */
async function targetsOf(kubectl: Kubectl): Promise<{ readonly targets: Target[]; readonly isByPrefix?: true }> {
  const { words } = kubectl.args
  const wanted = kubectl.args.has('filename') ? [] : await wantedBy(kubectl, words)
  if (wanted.length !== 1) return { targets: await select(kubectl, words, true) }
  const { resource, name, namespace } = wanted[0]!
  if (name && !kubectl.io.cluster.get(resource, name, namespace)) {
    const begun = (await kubectl.list(resource, namespace)).filter(({ metadata }) => metadata?.name?.startsWith(name))
    if (begun.length > 0) return { targets: begun.map((object) => ({ resource, object })), isByPrefix: true }
  }
  return { targets: await select(kubectl, words, true) }
}

async function eventsOf({ kind, metadata = {} }: ApiObject, kubectl: Kubectl): Promise<Lines> {
  const fieldSelector = `involvedObject.kind=${kind},involvedObject.name=${metadata.name}`
  const all = await kubectl.list<CoreEvent>(resources.coreEvents, metadata.namespace ?? '', { fieldSelector })
  // An earlier object may have had the same name. A kubelet gives its node's name as the UID.
  const own = [metadata.uid, metadata.name, undefined].flatMap((uid) =>
    all.filter(({ involvedObject }) => involvedObject.uid === uid),
  )
  // Some Events have their time in whole seconds only.
  const lines = oldestFirst(own, 1_000).map((event) =>
    [
      event.type,
      event.reason,
      lastSeen(event, kubectl.io.cluster.clock.now()),
      event.source?.component || event.reportingComponent,
      [event.involvedObject.fieldPath, event.message?.trim()].filter(Boolean).join(': '),
    ].join('\t'),
  )
  return section(
    'Events',
    lines.length > 0 && ['Type\tReason\tAge\tFrom\tMessage', '----\t------\t----\t----\t-------', lines],
  )
}
