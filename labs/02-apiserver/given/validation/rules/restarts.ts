/**
 * A container's own restart policy, and its rules about exit codes. KEP-5307.
 *
 * Source: kubernetes `pkg/apis/core/validation/validation.go` (validateContainerRestartPolicy).
 */
import { atMost, type FieldCheck, type FieldChecks, isMissing, needed, requiredWordOf, wordOf } from '../checks.ts'
import { required } from '../field-errors.ts'

const restartPolicy: FieldCheck = (value, path, { restartPolicyRules }) =>
  value === undefined && !isMissing(restartPolicyRules)
    ? [required(path, 'must specify restartPolicy when restart rules are used')]
    : wordOf(['Always', 'Never', 'OnFailure'])(value, path, {})

export const restartChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.Container': { restartPolicy, restartPolicyRules: atMost(20) },
  'core.v1.ContainerRestartRule': {
    action: requiredWordOf(['Restart', 'RestartAllContainers']),
    exitCodes: needed('must be specified'),
  },
  'core.v1.ContainerRestartRuleOnExitCodes': { operator: requiredWordOf(['In', 'NotIn']), values: atMost(255) },
}
