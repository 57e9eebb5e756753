/**
 * A pod that was marked as a target of a disruption (the condition DisruptionTarget), and is still there two minutes later: the
 * deletion never came, so the mark is taken back. Given.
 *
 * Kubelets mark pods, too, and may take as long as they need; a finished pod keeps its mark, which says why it failed.
 * Source: kubernetes `pkg/controller/disruption/disruption.go` (syncStalePodDisruption).
 */

import { objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import type { Decision } from '#kit/contracts/controllers.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { isActive, podCondition } from '../pods.ts'
import { toTime } from '../times.ts'
import { writeStatus } from '../writes.ts'

const TIMEOUT_MS = 120_000
const MARK = 'DisruptionTarget'

export function reconcileMark(pod: Stored<Pod>, nowMs: number): Decision {
  const mark = podCondition(pod, MARK)
  if (mark?.status !== 'True' || mark.reason === 'TerminationByKubelet' || !isActive(pod)) return { actions: [] }
  const remainingMs = Date.parse(mark.lastTransitionTime ?? '') + TIMEOUT_MS - nowMs
  if (remainingMs > 0) return { actions: [], requeueAfterMs: remainingMs }
  const lastTransitionTime = toTime(nowMs)
  const others = pod.status?.conditions?.filter((condition) => condition !== mark) ?? []
  const takenBack = definedOnly({
    type: MARK,
    status: 'False',
    observedGeneration: pod.metadata.generation,
    lastTransitionTime,
  })
  return { actions: writeStatus('pods', pod, { ...pod.status, conditions: [...others, takenBack] }) }
}

export function startMarkController(context: ControllerContext): Controller {
  const pods = context.informers.of('pods')
  const controller = createController(context, 'controllermanager', [pods], async (key) => {
    const pod = pods.get(key)
    return pod && reconcileMark(pod, context.clock.now())
  })
  pods.subscribe(({ type, object }) => {
    if (type !== 'deleted' && podCondition(object, MARK)?.status === 'True') controller.loop.enqueue(objectKey(object))
  })
  return controller
}
