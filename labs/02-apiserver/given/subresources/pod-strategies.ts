/**
 * Two subresources that change a running pod, whose spec is otherwise fixed: `/ephemeralcontainers` adds containers to look around
 * with, `/resize` changes how much cpu and memory its containers may have.
 *
 * Guarantee: all other changes of the pod are ignored, so a client may send the whole pod that it has read. These parts
 * are checked against the current pod.
 *
 * Source: kubernetes `pkg/registry/core/pod/strategy.go` (podEphemeralContainersStrategy, podResizeStrategy); KEP-277,
 * KEP-1287.
 */

import { isDeepStrictEqual } from 'node:util'
import { validatePod } from '#apiserver/validation/pod.ts'
import type { ApiObject, Container, Pod, PodSpec, Stored } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { qosClass } from '../kinds/pod.ts'
import { withFieldChecks } from '../validation/field-checks.ts'
import { forbiddenField, invalidValue } from '../validation/field-errors.ts'
import { isMirrorPod } from '../validation/pod-annotations.ts'
import { validateEphemeralContainers, validateEphemeralContainersUpdate } from '../validation/pod-update.ts'
import type { UpdateStrategy } from '../verbs/strategy.ts'

export const ephemeralContainersStrategy: UpdateStrategy = {
  subresource: 'ephemeralcontainers',
  keepsManagedFields: true,
  prepare(draft, old) {
    const { ephemeralContainers: _before, ...spec } = specOf(old)
    const { ephemeralContainers } = specOf(draft)
    return onlySpec(draft, old, definedOnly({ ...spec, ephemeralContainers }))
  },
  validate(draft, old) {
    if (isMirrorPod(old)) return [forbiddenField('spec', 'static pods do not support ephemeral containers')]
    const errors = [
      ...validatePod(draft),
      ...validateEphemeralContainers(specOf(draft), 'spec.ephemeralContainers'),
      ...validateEphemeralContainersUpdate(specOf(draft), specOf(old), 'spec.ephemeralContainers'),
    ]
    return withFieldChecks(draft, errors, old)
  },
}

export const resizeStrategy: UpdateStrategy = {
  subresource: 'resize',
  prepare(draft, old) {
    const { containers, initContainers } = specOf(old)
    const resizedLists = definedOnly({
      containers: containers.map((one) => resized(one, specOf(draft).containers)),
      initContainers: initContainers?.map((one) => resized(one, specOf(draft).initContainers)),
    })
    const prepared = onlySpec(draft, old, { ...specOf(old), ...resizedLists })
    const isProposed = !isDeepStrictEqual(specOf(prepared), specOf(old))
    return isProposed ? { ...prepared, status: { ...(old.status as object), resize: 'Proposed' } } : prepared
  },
  validate(draft, old) {
    if (isMirrorPod(old)) return [forbiddenField('spec', 'static pods cannot be resized')]
    return withFieldChecks(draft, [...validatePod(draft), ...validateResize(specOf(draft), specOf(old))], old)
  },
}

/** The old pod with another spec, and as much of the draft's metadata as says which pod is meant. */
function onlySpec({ metadata }: ApiObject, old: Stored<ApiObject>, spec: PodSpec): ApiObject {
  const { name, namespace, uid, resourceVersion } = { ...old.metadata, ...metadata }
  const identity = definedOnly({ name, uid, resourceVersion, namespace })
  return { ...old, metadata: { ...old.metadata, ...identity }, spec }
}

/** The resources in a container's new spec, and the effect of a change of them. */
function resized(container: Container, containers: readonly Container[] = []): Container {
  const wanted = containers.find(({ name }) => name === container.name)
  if (!wanted) return container
  const { resources, resizePolicy } = wanted
  return { ...container, ...definedOnly({ resources, resizePolicy }) }
}

function specOf(object: ApiObject): PodSpec {
  return (object as Pod).spec ?? { containers: [] }
}

const RESIZABLE = ['cpu', 'memory']

/**
 * Validates the resize of a running pod.
 *
 * The quality-of-service class of a pod must not change, because its containers were started with it. Requests and
 * limits cannot be removed: this could change the class, and a running container does not support it. Of the init
 * containers, only sidecars can be resized (since Kubernetes 1.33).
 *
 * Source: kubernetes `pkg/apis/core/validation/validation.go` (ValidatePodResize); KEP-1287.
 */
function validateResize(spec: PodSpec, old: PodSpec): FieldError[] {
  const errors: FieldError[] = []
  if (qosClass(spec) !== qosClass(old)) {
    const detail = 'Pod QOS Class may not change as a result of resizing'
    errors.push(invalidValue('spec', JSON.stringify(qosClass(spec)), detail))
  }
  for (const list of ['containers', 'initContainers'] as const) {
    for (const [i, { resources: before }] of (old[list] ?? []).entries()) {
      const now = spec[list]?.[i]?.resources
      for (const kind of ['requests', 'limits'] as const) {
        if (!isAnyRemoved(before?.[kind], now?.[kind])) continue
        errors.push(forbiddenField(`spec.${list}[${i}].resources.${kind}`, `resource ${kind} cannot be removed`))
      }
    }
  }
  const runOnce = ({ initContainers = [] }: PodSpec) => initContainers.filter((one) => one.restartPolicy !== 'Always')
  if (!isDeepStrictEqual(runOnce(spec), runOnce(old))) {
    errors.push(forbiddenField('spec', 'resources for non-sidecar init containers are immutable'))
  }
  const fixedParts = ({ containers, initContainers = [] }: PodSpec) => [...containers, ...initContainers].map(fixedPart)
  if (!isDeepStrictEqual(fixedParts(spec), fixedParts(old))) {
    errors.push(forbiddenField('spec', 'only cpu and memory resources are mutable'))
  }
  return errors
}

function isAnyRemoved(before: Record<string, string> = {}, now: Record<string, string> = {}): boolean {
  return RESIZABLE.some((name) => before[name] !== undefined && now[name] === undefined)
}

/** A container's resources without those that may change. */
function fixedPart({ resources }: Container): unknown {
  const others = (amounts: Record<string, string> = {}) =>
    Object.fromEntries(Object.entries(amounts).filter(([name]) => !RESIZABLE.includes(name)))
  return { limits: others(resources?.limits), requests: others(resources?.requests), claims: resources?.claims }
}
