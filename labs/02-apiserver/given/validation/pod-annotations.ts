/**
 * Two annotations decide what a pod may do: the mark of a mirror pod, and the AppArmor profile of a container. Admission
 * checks them when the pod is created, so no later write may add, change or remove them.
 *
 * Source: kubernetes `pkg/apis/core/validation/validation.go` (ValidatePodSpecificAnnotationUpdates).
 */
import type { ApiObject } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { forbiddenField } from './field-errors.ts'

export const MIRROR_ANNOTATION = 'kubernetes.io/config.mirror'
export const APP_ARMOR_PREFIX = 'container.apparmor.security.beta.kubernetes.io/'

/** A mirror pod only shows a pod that a kubelet runs by itself. */
export function isMirrorPod({ metadata }: Pick<ApiObject, 'metadata'>): boolean {
  return metadata?.annotations?.[MIRROR_ANNOTATION] !== undefined
}

export function validateAnnotationChanges(pod: ApiObject, old: ApiObject): FieldError[] {
  const now = pod.metadata?.annotations ?? {}
  const before = old.metadata?.annotations ?? {}
  return Object.keys({ ...before, ...now })
    .filter((key) => now[key] !== before[key] && (key === MIRROR_ANNOTATION || key.startsWith(APP_ARMOR_PREFIX)))
    .map((key) => {
      const change = before[key] === undefined ? 'add' : 'remove or update'
      const annotation = key === MIRROR_ANNOTATION ? 'mirror pod annotation' : 'AppArmor annotations'
      return forbiddenField(`metadata.annotations[${key}]`, `may not ${change} ${annotation}`)
    })
}
