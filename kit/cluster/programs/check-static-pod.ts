/**
 * Checks a static pod as the API server checks a new pod. Upstream's kubelet uses the API server's code for this, too.
 */
import { decodeObject } from '#apiserver/given/encoding/decode-object.ts'
import { invalid } from '#apiserver/given/errors.ts'
import { applyDefaults } from '#apiserver/given/kinds/defaults.ts'
import { podRow } from '#apiserver/given/kinds/pod.ts'
import { withFieldChecks } from '#apiserver/given/validation/field-checks.ts'
import { podWarnings } from '#apiserver/given/validation/pod-warnings.ts'
import { validateMetadata } from '#apiserver/validation/metadata.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { CheckPod } from '#kubelet/given/static-pods/manifests.ts'

export const checkStaticPod: CheckPod = async (manifest) => {
  const { object: pod, unknownFields, typeProblem } = decodeObject(podRow.resource, { ...manifest })
  if (typeProblem) throw new Error(typeProblem)
  applyDefaults(podRow, pod)
  const errors = withFieldChecks(pod, [
    ...validateMetadata(pod, podRow.nameFormat),
    ...(podRow.validate?.(pod) ?? []),
    ...(podRow.validateCreate?.(pod) ?? []),
  ])
  if (errors.length > 0) throw invalid(podRow.resource, pod.metadata?.name ?? '', errors)
  return {
    pod: pod as Pod,
    warnings: [...unknownFields.map((field) => `unknown field "${field}"`), ...podWarnings(pod)],
  }
}
