/**
 * The rules for the resize of a pod: only the amounts of cpu and memory may change.
 *
 * The quality-of-service class must stay, because the containers were started with it. Requests and limits cannot be
 * removed, because a running container does not support that.
 *
 * Source: kubernetes `pkg/apis/core/validation/validation.go` (ValidatePodResize); KEP-1287, KEP-5419.
 */
import { isDeepStrictEqual } from 'node:util'
import type { Container, Pod, PodSpec, ResourceRequirements } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { qosClass } from '../kinds/pod.ts'
import { forbiddenField, invalidValue } from './field-errors.ts'

const RESIZABLE = ['cpu', 'memory']
const LISTS = ['containers', 'initContainers'] as const

export function validateResize(spec: PodSpec, { spec: old = spec, status }: Pod): FieldError[] {
  if (old.os?.name === 'windows') return [forbiddenField('spec', 'windows pods cannot be resized')]
  const errors: FieldError[] = []
  // An earlier release has not counted a pod's own resources for the class in its status.
  if (qosClass(spec) !== qosClass(old)) {
    const detail = 'Pod QOS Class may not change as a result of resizing'
    errors.push(invalidValue('spec', JSON.stringify(status?.qosClass ?? ''), detail))
  }
  errors.push(...ownResourceErrors(spec, old))
  const reordered = LISTS.flatMap((list) => orderErrors(list, spec[list], old[list]))
  if (reordered.length > 0) return [...errors, ...reordered]
  for (const [i, before] of (old.initContainers ?? []).entries()) {
    errors.push(...initContainerErrors(spec.initContainers![i]!, before, `spec.initContainers[${i}]`))
  }
  for (const [i, { resources: before }] of old.containers.entries()) {
    const { resources } = spec.containers[i]!
    errors.push(...removalErrors(resources, before, `spec.containers[${i}].resources`, 'resource'))
    if (changesOthers(resources, before))
      errors.push(forbiddenField('spec', 'only cpu and memory resources are mutable'))
  }
  return errors
}

function ownResourceErrors({ resources }: PodSpec, { resources: before }: PodSpec): FieldError[] {
  if (before && !resources) return [forbiddenField('spec.resources', 'pod-level resources cannot be removed')]
  const errors = removalErrors(resources, before, 'spec.resources', 'pod-level resource')
  if (!changesOthers(resources, before)) return errors
  return [...errors, forbiddenField('spec', 'only cpu and memory resources are mutable at pod-level')]
}

function orderErrors(list: string, now: readonly Container[] = [], before: readonly Container[] = []): FieldError[] {
  if (now.length !== before.length)
    return [forbiddenField(`spec.${list}`, `${list} may not be added or removed on resize`)]
  const detail = `${list} may not be renamed or reordered on resize`
  return now.flatMap(({ name }, i) =>
    name === before[i]!.name ? [] : [forbiddenField(`spec.${list}[${i}].name`, detail)],
  )
}

function initContainerErrors(container: Container, before: Container, path: string): FieldError[] {
  const errors = removalErrors(container.resources, before.resources, `${path}.resources`, 'resource')
  if (changesOthers(container.resources, before.resources)) {
    errors.push(forbiddenField(path, 'only cpu and memory resources for init or sidecar containers are mutable'))
  }
  const needsRestart = container.resizePolicy?.some(({ restartPolicy }) => restartPolicy === 'RestartContainer')
  if (needsRestart && container.restartPolicy !== 'Always' && !isDeepStrictEqual(container, before)) {
    const detail = 'non-sidecar init containers with a resize policy of RestartContainer cannot be resized'
    errors.push(forbiddenField(path, detail))
  }
  return errors
}

type Resources = ResourceRequirements | undefined

function removalErrors(now: Resources, before: Resources, path: string, subject: string): FieldError[] {
  return (['requests', 'limits'] as const)
    .filter((kind) => Object.keys(before?.[kind] ?? {}).some((name) => now?.[kind]?.[name] === undefined))
    .map((kind) => forbiddenField(`${path}.${kind}`, `${subject} ${kind} cannot be removed`))
}

function changesOthers(now: Resources, before: Resources): boolean {
  const others = (amounts: Record<string, string> = {}) =>
    Object.fromEntries(Object.entries(amounts).filter(([name]) => !RESIZABLE.includes(name)))
  const fixedPart = ({ limits, requests, claims }: Resources = {}) => [others(limits), others(requests), claims]
  return !isDeepStrictEqual(fixedPart(now), fixedPart(before))
}
