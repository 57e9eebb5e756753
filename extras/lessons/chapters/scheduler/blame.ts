/** Finds the pod that a verdict is about, and says in sentences why it has waited. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SchedulerWorld } from '../../../../labs/03-scheduler/tests/small-world.ts'

/** The pod whose binding has broken a rule. */
export function misplacedPod(world: SchedulerWorld): Stored<Pod> | undefined {
  const pod = world.judge.problem?.caller ? blamedPod(world) : undefined
  return pod?.spec?.nodeName ? pod : undefined
}

/** For the API server's side: how long the pod has waited, and which pod has overtaken it. */
export function describeWait(world: SchedulerWorld): string | undefined {
  const pod = delayedPod(world)
  if (!pod) return undefined
  const { name } = pod.metadata
  if (pod.spec?.nodeName) return world.judge.problem?.about?.caption
  const seconds = Math.floor((world.clock.now() - createdMs(pod)) / 1000)
  const wait = `${name} has waited for ${seconds} s, and there is room.`
  const later = world.list<Pod>(resources.pods).find((each) => each.spec?.nodeName && createdMs(each) > createdMs(pod))
  return later ? `${wait} ${later.metadata.name} came later, and has a node.` : wait
}

/** For the scheduler's side: what it knew of that pod, and what it did. */
export function describeInaction(world: SchedulerWorld): string | undefined {
  const pod = delayedPod(world)
  if (!pod) return undefined
  const { name, uid } = pod.metadata
  if (pod.spec?.nodeName) return 'It got the event at once, and acted much later.'
  const isKnown = world.told.list<Pod>(resources.pods).some(({ metadata }) => metadata.uid === uid)
  if (!isKnown) return `It has not heard of ${name}.`
  const hasTried = world.requests.some((request) => request.subresource === 'binding' && request.name === name)
  return hasTried ? undefined : `It knows of ${name}, and does not bind it.`
}

/** Undefined unless the verdict is about a pod that has waited for too long. */
function delayedPod(world: SchedulerWorld): Stored<Pod> | undefined {
  return world.judge.problem?.caller ? undefined : blamedPod(world)
}

function blamedPod(world: SchedulerWorld): Stored<Pod> | undefined {
  const uid = world.judge.problem?.about?.id
  return uid ? world.list<Pod>(resources.pods).find(({ metadata }) => metadata.uid === uid) : undefined
}

function createdMs({ metadata }: Stored<Pod>): number {
  return Date.parse(String(metadata.creationTimestamp))
}
