/**
 * The validation of a selector and its pod template. Deployments, ReplicaSets and others have both.
 *
 * Source: kubernetes `pkg/apis/apps/validation/validation.go` (ValidatePodTemplateSpecForReplicaSet).
 */

import { goValue, invalidValue, notSupported, required } from '#apiserver/given/validation/field-errors.ts'
import type { LabelSelector, PodTemplateSpec } from '#kit/api/objects.ts'
import { isEmptySelector, matchesLabelSelector } from '#kit/api/selectors.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { validatePodSpec } from './pod.ts'

/**
 * All errors in the selector and the pod template of a controller's object, in any order.
 *
 * The controller creates pods from the template until the selector finds enough of them. This must not go on forever,
 * and the selector must not find the pods of everybody else. The server must accept the pods, too (`validatePodSpec`).
 * If the template has a restart policy, it must be the one that the controller expects, which is the parameter
 * `restartPolicy`.
 *
 * One mistake gives one error, and hides no other mistake. Only an unknown restart policy may give two, because
 * `validatePodSpec` reports it, too. These are the errors; `goValue` prints their values:
 *
 * | field                              | error                                                                     |
 * |------------------------------------|---------------------------------------------------------------------------|
 * | `spec.selector`                    | `required`, or `invalidValue`: "empty selector is invalid for deployment" |
 * | `spec.template`                    | `required`                                                                |
 * | `spec.template.metadata.labels`    | `invalidValue`: "`selector` does not match template `labels`"             |
 * | `spec.template.spec.restartPolicy` | `notSupported`                                                            |
 * | others below `spec.template.spec`  | those of a pod                                                            |
 *
 * @lab 2.5 Validate a selector and its template
 */
export function validateSelectorAndTemplate(
  selector: LabelSelector | undefined,
  template: PodTemplateSpec | undefined,
  restartPolicy: string,
): FieldError[] {
  const errors: FieldError[] = []
  if (!selector) errors.push(required('spec.selector'))
  else if (isEmptySelector(selector)) {
    errors.push(invalidValue('spec.selector', goValue(selector), 'empty selector is invalid for deployment'))
  }
  if (!template?.spec) return [...errors, required('spec.template')]

  // Without a usable selector, a mismatch would only repeat the error above.
  const labels = template.metadata?.labels
  if (selector && !isEmptySelector(selector) && !matchesLabelSelector(selector, labels)) {
    const detail = '`selector` does not match template `labels`'
    errors.push(invalidValue('spec.template.metadata.labels', goValue(labels), detail))
  }
  errors.push(...validatePodSpec(template.spec, 'spec.template.spec'))
  if (template.spec.restartPolicy && template.spec.restartPolicy !== restartPolicy) {
    const field = 'spec.template.spec.restartPolicy'
    errors.push(notSupported(field, template.spec.restartPolicy, [restartPolicy]))
  }
  return errors
}
