/**
 * A pod's own `resources`: a budget that its containers share. KEP-2837.
 *
 * Source: kubernetes `pkg/apis/core/validation/validation.go` (validatePodResources).
 */
import { validateResources } from '#apiserver/validation/pod.ts'
import type { PodSpec } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { type Amounts, namesAbove } from '#kit/counting/amounts.ts'
import { podAmounts } from '#kit/counting/pod-amounts.ts'
import { type FieldCheck, type FieldChecks, forbidden } from '../checks.ts'
import { forbiddenField, invalidValue, notSupported } from '../field-errors.ts'
import { isHugePages, resources } from './resources.ts'

/** Whether a pod may have this resource as a whole. */
export const isPodLevel = (name: string) => name === 'cpu' || name === 'memory' || isHugePages(name)

export function sumOfContainers({ containers, initContainers = [] }: PodSpec, which: 'requests' | 'limits'): Amounts {
  return podAmounts({ containers, initContainers }, which)
}

const podResources: FieldCheck = (value, path, part) => {
  const spec = part as unknown as PodSpec
  if (!spec.resources) return []
  if (spec.os?.name === 'windows') return [forbiddenField(path, 'may not be set for a windows pod')]
  const unsupported = (['limits', 'requests'] as const).flatMap((which) =>
    Object.keys(spec.resources?.[which] ?? {})
      .filter((name) => !isPodLevel(name))
      .map((name) => notSupported(`${path}.${which}[${name}]`, name, ['cpu', 'hugepages-', 'memory'])),
  )
  if (unsupported.length > 0) return unsupported
  return [
    ...forbidden('claims may not be set for Resources at pod-level')(spec.resources.claims, `${path}.claims`, {}),
    ...validateResources(spec.resources, path),
    ...resources(value, path, part),
    ...budgetErrors(spec, path),
  ]
}

/** The containers' requests must fit into the pod's together, and each limit must fit alone. */
function budgetErrors(spec: PodSpec, path: string): FieldError[] {
  const { requests = {}, limits = {} } = spec.resources ?? {}
  const requested = sumOfContainers(spec, 'requests')
  const ofRequests = namesAbove(requested, requests).map((name) => {
    const detail = `must be greater than or equal to aggregate container requests of ${requested[name]}`
    return invalidValue(`${path}.requests[${name}]`, JSON.stringify(requests[name]), detail)
  })
  const ofLimits = (spec.containers ?? []).flatMap(({ resources: { limits: own = {} } = {} }, i) =>
    namesAbove(own, limits).map((name) => {
      const detail = `must be less than or equal to pod limits of ${limits[name]}`
      return invalidValue(`${path}.containers[${i}][${name}].limits`, JSON.stringify(own[name]), detail)
    }),
  )
  return [...ofRequests, ...ofLimits]
}

export const podResourceChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.PodSpec': { resources: podResources },
}
