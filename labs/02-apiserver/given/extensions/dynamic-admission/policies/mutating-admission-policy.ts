/**
 * MutatingAdmissionPolicy: changes an object with expressions in CEL, so that no webhook is needed. A policy runs once for
 * each of its bindings and each parameter, and each mutation sees the result of the one before.
 *
 * Source: apiserver `pkg/admission/plugin/policy/mutating/dispatcher.go`.
 */
import type {
  ApiObject,
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  MutatingAdmissionPolicySpec,
  Mutation,
} from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { StatusError, type StatusReason } from '#kit/api/status-error.ts'
import type { AdmissionReview, ClusterView } from '../../../admission/plugin.ts'
import { forbidden } from '../../../errors.ts'
import { celValue } from '../../cel/json-values.ts'
import { conditionsHold, evaluatorFor } from '../expressions.ts'
import { asSent, changeDraft, type Reinvocation } from '../webhooks/mutating.ts'
import { isExempt, type ObjectView } from '../webhooks/object-view.ts'
import { evaluatorWithVariables } from './evaluate.ts'
import { parametersOf, viewIn } from './matching.ts'
import { withConfiguration, withJsonPatch } from './patches.ts'

export const MUTATING_POLICIES = 'MutatingAdmissionPolicy'

/** One run of a policy. */
interface Invocation {
  readonly policy: Partial<MutatingAdmissionPolicySpec>
  readonly parameter: ApiObject | null
  readonly review: AdmissionReview
  readonly cluster: ClusterView
  /** Refuses the write, unless the policy ignores failures. */
  fail(error: unknown): void
}

/** Changes the draft of the review. */
export async function applyMutatingPolicies(
  review: AdmissionReview,
  cluster: ClusterView,
  reinvocation: Reinvocation,
): Promise<void> {
  const bindings = cluster.all<MutatingAdmissionPolicyBinding>(resources.mutatingAdmissionPolicyBindings)
  if (bindings.length === 0 || !review.draft || isExempt(review)) return
  const bindingsOf = Map.groupBy(bindings, ({ spec }) => spec?.policyName)
  let hasChanged = false
  for (const { metadata, spec: policy } of cluster.all<MutatingAdmissionPolicy>(resources.mutatingAdmissionPolicies)) {
    if (!policy || !(await viewIn(policy.matchConstraints, review, cluster))) continue
    for (const binding of bindingsOf.get(metadata.name) ?? []) {
      const { matchResources, paramRef } = binding.spec ?? {}
      if (matchResources && !(await viewIn(matchResources, review, cluster))) continue
      const names = `policy '${metadata.name}' with binding '${binding.metadata.name}'`
      const fail = (error: unknown, reason: StatusReason = 'Invalid') => {
        if (policy.failurePolicy !== 'Ignore') throw refusal(review, names, error as Error, reason)
      }
      const parameters = await parametersOf(policy.paramKind, paramRef, review.namespace, cluster).catch((error) => {
        fail(new Error(`failed to configure binding: ${error.message}`), 'Forbidden')
        return []
      })
      for (const parameter of parameters) {
        const place = `${names} ${parameter?.metadata?.name ?? ''}`
        const invocation = { policy, parameter, review, cluster, fail }
        if (!reinvocation.mustAsk(place) || !(await applies(invocation))) continue
        if (await mutate(invocation)) {
          hasChanged = true
          reinvocation.noteChange()
        }
        if (policy.reinvocationPolicy === 'IfNeeded') reinvocation.noteAsked(place)
      }
    }
  }
  // Unlike a webhook, a policy also runs again after its own change.
  if (hasChanged) reinvocation.noteChange()
}

/** A view may hold a converted copy of the draft, so it is made again after each change. */
async function currentView({ policy, review, cluster }: Invocation): Promise<ObjectView | undefined> {
  const { namespaceSelector: _, objectSelector: __, ...rules } = policy.matchConstraints ?? {}
  return viewIn(rules, review, cluster)
}

async function applies(invocation: Invocation): Promise<boolean> {
  const { policy, parameter, review, cluster, fail } = invocation
  try {
    const evaluate = await evaluatorFor(asSent(review), (await currentView(invocation))!, cluster)
    return conditionsHold(policy, evaluate, { params: celValue(parameter) })
  } catch (error) {
    fail(error)
    return false
  }
}

/** Returns whether the object has changed. */
async function mutate(invocation: Invocation): Promise<boolean> {
  let hasChanged = false
  for (const mutation of invocation.policy.mutations ?? []) {
    try {
      if (await applyMutation(mutation, invocation)) hasChanged = true
    } catch (error) {
      invocation.fail(error)
    }
  }
  return hasChanged
}

async function applyMutation({ applyConfiguration, jsonPatch }: Mutation, invocation: Invocation): Promise<boolean> {
  const { policy, parameter, review, cluster } = invocation
  const view = (await currentView(invocation))!
  const evaluate = await evaluatorFor(asSent(review), view, cluster)
  const { expression = '' } = applyConfiguration ?? jsonPatch ?? {}
  const value = evaluatorWithVariables(policy, evaluate, celValue(parameter))(expression)
  // A custom kind is known by the resource of its row.
  const kind = cluster.kinds().find(({ resource }) => isKindOf(view, resource))?.resource ?? view.kind
  const patched = applyConfiguration ? withConfiguration : withJsonPatch
  return changeDraft(review, view, (shown) => patched(shown, value, kind))
}

function isKindOf({ kind: shown }: ObjectView, { group, version, kind }: ObjectView['kind']): boolean {
  return group === shown.group && version === shown.version && kind === shown.kind
}

function refusal({ row, name }: AdmissionReview, names: string, error: Error, reason: StatusReason): StatusError {
  const message = `${names} denied request: ${error.message}`
  const { details } = forbidden(row.resource, name, message)
  return new StatusError(403, reason, message, { ...details, causes: [{ message }] })
}
