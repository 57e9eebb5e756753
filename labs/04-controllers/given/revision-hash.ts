/**
 * The hash in the names of ReplicaSets and ControllerRevisions, and so in the names of their pods. Given.
 *
 * Guarantee: a template has the same hash in every version of the kit, because saved games and links name their pods.
 * Templates once had `creationTimestamp: null` in their metadata, so the hash is always made with it.
 */
import { podTemplateHash } from '#controllers/deployment/template-hash.ts'
import type { ObjectMeta, PodTemplateSpec } from '#kit/api/objects.ts'

export function revisionHash(template: PodTemplateSpec, collisionCount?: number): string {
  return podTemplateHash(withNullTime(template), collisionCount)
}

/** The same for a template with the null and for one without it. */
export function withNullTime(template: PodTemplateSpec): PodTemplateSpec {
  return { ...template, metadata: { creationTimestamp: null, ...template.metadata } as ObjectMeta }
}
