/**
 * Pod templates as they are stored. Up to version 2.1 of the kit, the metadata of each template had
 * `creationTimestamp: null`, as in Kubernetes before 1.34. Learners may still have a `templateWithDefaults` that adds it.
 *
 * Guarantee: that null is not stored. storage/older-values.ts takes care of objects that have it already.
 */
import { templateWithDefaults } from '#apiserver/kinds/pod-defaults.ts'
import type { PodTemplateSpec } from '#kit/api/objects.ts'

/** The template with its defaults. */
export function storedTemplate(template: PodTemplateSpec): PodTemplateSpec {
  return withoutNullTime(templateWithDefaults(template))
}

export function withoutNullTime(template: PodTemplateSpec): PodTemplateSpec {
  if (template.metadata?.creationTimestamp !== null) return template
  const { creationTimestamp: _null, ...metadata } = template.metadata
  return { ...template, metadata }
}
