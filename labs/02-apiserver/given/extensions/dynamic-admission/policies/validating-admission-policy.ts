/**
 * ValidatingAdmissionPolicy: rules in CEL, which the server evaluates by itself. A policy has an effect only through its
 * bindings. They say where it counts, with which parameters, and whether a failure refuses the write or only warns.
 *
 * Source: apiserver `pkg/admission/plugin/policy/validating/dispatcher.go`.
 */
import type { ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { StatusError, type StatusReason } from '#kit/api/status-error.ts'
import type { AdmissionPlugin, AdmissionReview, ClusterView } from '../../../admission/plugin.ts'
import { forbidden } from '../../../errors.ts'
import { evaluatorFor } from '../expressions.ts'
import { isExempt, type ObjectView } from '../webhooks/object-view.ts'
import { type Failure, failuresOf } from './evaluate.ts'
import { parametersOf, viewIn } from './matching.ts'
import { checkPolicyTypes } from './type-checks.ts'

export const validatingAdmissionPolicy: AdmissionPlugin = {
  name: 'ValidatingAdmissionPolicy',
  async admit(review, cluster) {
    // In upstream, a controller does this a moment later.
    checkPolicyTypes(review, cluster.kinds())
    const policies = cluster.all<ValidatingAdmissionPolicy>(resources.validatingAdmissionPolicies)
    if (policies.length === 0 || isExempt(review)) return
    const refusals: StatusError[] = []
    for (const policy of policies) refusals.push(...(await refusalsOf(policy, review, cluster)))
    if (refusals[0]) throw refusals[0]
  },
}

async function refusalsOf(
  policy: ValidatingAdmissionPolicy,
  review: AdmissionReview,
  cluster: ClusterView,
): Promise<readonly StatusError[]> {
  const name = policy.metadata?.name ?? ''
  const bindings = cluster
    .all<ValidatingAdmissionPolicyBinding>(resources.validatingAdmissionPolicyBindings)
    .filter(({ spec }) => spec?.policyName === name)
  const view = bindings.length > 0 && (await viewIn(policy.spec?.matchConstraints, review, cluster))
  if (!view) return []
  const refusals: StatusError[] = []
  const annotations = new Map<string, Set<string>>()
  const annotate = (key: string, value: string) => {
    annotations.set(key, (annotations.get(key) ?? new Set()).add(value))
  }
  for (const binding of bindings) {
    const { matchResources, validationActions = [] } = binding.spec ?? {}
    if (matchResources && !(await viewIn(matchResources, review, cluster))) continue
    const names = `'${name}' with binding '${binding.metadata?.name}'`
    const { failures, mustDeny } = await failuresIn(policy, binding, { review, view, cluster, annotate })
    for (const { message, reason, index = 0 } of failures) {
      if (validationActions.includes('Audit')) {
        const place = { policy: name, binding: binding.metadata?.name, expressionIndex: index, validationActions }
        review.annotate?.(VALIDATION_FAILURE, JSON.stringify([{ message, ...place }]))
      }
      if (validationActions.includes('Warn')) {
        review.warn?.(`Validation failed for ValidatingAdmissionPolicy ${names}: ${message}`)
      }
      if (mustDeny || validationActions.includes('Deny')) {
        refusals.push(refusal(review, `ValidatingAdmissionPolicy ${names} denied request: ${message}`, reason))
      }
    }
  }
  for (const [key, values] of annotations) review.annotate?.(`${name}/${key}`, [...values].join(', '))
  return refusals
}

const VALIDATION_FAILURE = 'validation.policy.admission.k8s.io/validation_failure'

interface Evaluation {
  readonly review: AdmissionReview
  readonly view: ObjectView
  readonly cluster: ClusterView
  annotate(key: string, value: string): void
}

/** A binding whose parameters cannot be found refuses writes, whatever its actions are. */
async function failuresIn(
  { spec = {} }: ValidatingAdmissionPolicy,
  binding: ValidatingAdmissionPolicyBinding,
  { review, view, cluster, annotate }: Evaluation,
): Promise<{ readonly failures: readonly Failure[]; readonly mustDeny: boolean }> {
  try {
    const parameters = await parametersOf(spec.paramKind, binding.spec?.paramRef, review.namespace, cluster)
    const evaluate = await evaluatorFor(review, view, cluster)
    return {
      failures: parameters.flatMap((parameter) => failuresOf(spec, evaluate, parameter, annotate)),
      mustDeny: false,
    }
  } catch (error) {
    if (spec.failurePolicy === 'Ignore') return { failures: [], mustDeny: false }
    return { failures: [{ message: `failed to configure binding: ${(error as Error).message}` }], mustDeny: true }
  }
}

const CODES: Readonly<Record<string, number>> = {
  Forbidden: 403,
  Invalid: 422,
  RequestEntityTooLarge: 413,
  Unauthorized: 401,
}

function refusal({ row, name }: AdmissionReview, why: string, reason = 'Invalid'): StatusError {
  const { message, details } = forbidden(row.resource, name, why)
  const code = CODES[reason] ?? 422
  return new StatusError(code, reason as StatusReason, message, { ...details, causes: [{ message: why }] })
}
