/**
 * Admission that users configure: webhooks, and policies in CEL.
 *
 * Source: kubernetes `pkg/kubeapiserver/options/plugins.go` (order).
 */

import { isDeepStrictEqual } from 'node:util'
import { resources } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { AdmissionExtension } from '../../admission/plugin.ts'
import type { Extension } from '../../extension.ts'
import { plainRow, rowWithStatus } from '../../kinds/row-parts.ts'
import { applyMutatingPolicies, MUTATING_POLICIES } from './policies/mutating-admission-policy.ts'
import { validatingAdmissionPolicy } from './policies/validating-admission-policy.ts'
import { validateMutatingPolicy, validatePolicy, validateWebhooks } from './validate-expressions.ts'
import { askMutatingWebhooks, MUTATING_WEBHOOKS, Reinvocation } from './webhooks/mutating.ts'
import { validatingAdmissionWebhook } from './webhooks/validating.ts'

const ofWebhooks = { validate: validateWebhooks, hasGeneration: true, allowUnconditionalUpdate: false }

/** The configurations of webhooks, and admission policies. */
const admissionRows: readonly KindRow[] = [
  plainRow(resources.mutatingAdmissionPolicies, {
    validate: validateMutatingPolicy,
    hasGeneration: true,
    allowUnconditionalUpdate: false,
  }),
  plainRow(resources.mutatingAdmissionPolicyBindings, { hasGeneration: true, allowUnconditionalUpdate: false }),
  plainRow(resources.mutatingWebhookConfigurations, ofWebhooks),
  rowWithStatus(resources.validatingAdmissionPolicies, { validate: validatePolicy, hasGeneration: true }),
  plainRow(resources.validatingAdmissionPolicyBindings, { hasGeneration: true }),
  plainRow(resources.validatingWebhookConfigurations, ofWebhooks),
]

export const dynamicAdmission: Extension = {
  kinds: admissionRows,
  admission: { mutate, validating: [validatingAdmissionPolicy, validatingAdmissionWebhook] },
}

/** If a policy or a webhook changes the object, the plugins see it a second time. Some policies and webhooks do, too. */
async function mutate(...[review, cluster, runPlugins]: Parameters<AdmissionExtension['mutate']>) {
  const reinvocation = new Reinvocation()
  const askAll = async () => {
    if (!cluster.disabledPlugins.includes(MUTATING_POLICIES)) await applyMutatingPolicies(review, cluster, reinvocation)
    if (!cluster.disabledPlugins.includes(MUTATING_WEBHOOKS)) await askMutatingWebhooks(review, cluster, reinvocation)
  }
  await askAll()
  if (!reinvocation.hasChanged) return false
  const before = structuredClone(review.draft)
  await runPlugins()
  reinvocation.startSecondRound(!isDeepStrictEqual(before, review.draft))
  await askAll()
  return true
}
