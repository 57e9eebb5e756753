/**
 * Two subresources that change a running pod, whose spec is otherwise fixed: `/ephemeralcontainers` adds containers to look around
 * with, `/resize` changes how much cpu and memory the pod and its containers may have.
 *
 * Guarantee: all other changes of the pod are ignored, so a client may send the whole pod that it has read. These parts
 * are checked against the current pod.
 *
 * Source: kubernetes `pkg/registry/core/pod/strategy.go` (podEphemeralContainersStrategy, podResizeStrategy); KEP-277,
 * KEP-1287.
 */

import { validatePod } from '#apiserver/validation/pod.ts'
import type { ApiObject, Container, Pod, PodSpec, Stored } from '#kit/api/objects.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { withFieldChecks } from '../validation/field-checks.ts'
import { forbiddenField } from '../validation/field-errors.ts'
import { isMirrorPod } from '../validation/pod-annotations.ts'
import { validateResize } from '../validation/pod-resize.ts'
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
    const { containers, initContainers, resources } = specOf(draft)
    const before = specOf(old)
    const changed = {
      resources,
      containers: resized(before.containers, containers),
      initContainers: resized(before.initContainers, initContainers),
    }
    return onlySpec(draft, old, definedOnly({ ...before, ...changed }) as PodSpec)
  },
  validate(draft, old) {
    if (isMirrorPod(old)) return [forbiddenField('spec', 'static pods cannot be resized')]
    return withFieldChecks(draft, [...validatePod(draft), ...validateResize(specOf(draft), old as Pod)], old)
  },
}

/** The old pod with another spec, and as much of the draft's metadata as says which pod is meant. */
function onlySpec({ metadata }: ApiObject, old: Stored<ApiObject>, spec: PodSpec): ApiObject {
  const { name, namespace, uid, resourceVersion } = { ...old.metadata, ...metadata }
  const identity = definedOnly({ name, uid, resourceVersion, namespace })
  return { ...old, metadata: { ...old.metadata, ...identity }, spec }
}

/** The old containers with the new resources. If the client has sent other containers, validation must see them. */
function resized(before: Container[] | undefined, sent: Container[] | undefined): Container[] | undefined {
  if (before?.length !== sent?.length) return sent
  return sent?.map(({ name, resources, resizePolicy }, i) =>
    definedOnly({ ...before![i], name, resources, resizePolicy }),
  )
}

function specOf(object: ApiObject): PodSpec {
  return (object as Pod).spec ?? { containers: [] }
}
