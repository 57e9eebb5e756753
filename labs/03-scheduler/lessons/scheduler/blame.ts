/** Finds the pod that a verdict is about, and says in sentences why it has waited. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SchedulerWorld } from '../../tests/small-world.ts'

/** Whether the verdict is about this pod: it is on the wrong node, or it has waited for too long. */
export function isBlamed({ judge, misplacedUid }: SchedulerWorld, { metadata }: Stored<Pod>): boolean {
  if (misplacedUid) return metadata.uid === misplacedUid
  return judge.problem?.message.includes(`The pod ${metadata.name} `) ?? false
}

/** For the API server's side: how long the pod has waited, and which pod has overtaken it. */
export function describeWait(world: SchedulerWorld): string | undefined {
  const pod = delayedPod(world)
  if (!pod) return undefined
  const { name } = pod.metadata
  if (pod.spec?.nodeName) {
    const delay = measuredDelay(world)
    return delay && `${name} got its node only after ${delay}.`
  }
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
  if (pod.spec?.nodeName) return measuredDelay(world) && 'It got the event at once, and acted much later.'
  const isKnown = world.told.list<Pod>(resources.pods).some(({ metadata }) => metadata.uid === uid)
  if (!isKnown) return `It has not heard of ${name}.`
  const hasTried = world.requests.some((request) => request.subresource === 'binding' && request.name === name)
  return hasTried ? undefined : `It knows of ${name}, and does not bind it.`
}

/** Undefined unless the verdict is about a pod that has waited for too long. */
function delayedPod(world: SchedulerWorld): Stored<Pod> | undefined {
  if (world.misplacedUid || world.judge.problem?.caller) return undefined
  return world.list<Pod>(resources.pods).find((pod) => isBlamed(world, pod))
}

/** "704 ms". The timestamps of a pod have only whole seconds. */
function measuredDelay({ judge }: SchedulerWorld): string | undefined {
  return judge.problem?.message.match(/waited for (\d+ ms)/)?.[1]
}

function createdMs({ metadata }: Stored<Pod>): number {
  return Date.parse(String(metadata.creationTimestamp))
}
