/**
 * A pod can ask for devices, such as GPUs, through `spec.resourceClaims` (dynamic resource allocation, KEP-4381).
 * kube-scheduler chooses the devices together with the node. Ours cannot, so such a pod waits, and its Event says why.
 */
import type { Pod } from '#kit/api/objects.ts'
import type { SchedulingDecision } from '#kit/contracts/scheduling.ts'

const MESSAGE = 'The pod has spec.resourceClaims, but this scheduler does not allocate devices.'

/** Undefined if the pod claims no devices. */
export function refusalOfResourceClaims({ spec }: Pod): SchedulingDecision | undefined {
  return spec?.resourceClaims?.length ? { scheduled: false, message: MESSAGE, rejections: [] } : undefined
}
