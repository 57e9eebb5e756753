/**
 * The status of a CertificateSigningRequest has two writers. An approver decides through `/approval`, and a signer adds
 * the certificate through `/status`. Neither can do the other's part, and neither a decision nor a certificate can be
 * taken back.
 *
 * Source: kubernetes `pkg/apis/certificates/validation/validation.go`.
 */
import type { ApiObject, CertificateSigningRequest } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { uniqueBy } from './checks.ts'
import { addedErrors } from './field-checks.ts'
import { forbiddenField, invalidValue, notSupported, required } from './field-errors.ts'

type Status = NonNullable<CertificateSigningRequest['status']>

const CONDITIONS = 'status.conditions'
const PEM_BLOCK = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/
const DECISIONS: readonly string[] = ['Approved', 'Denied']
const FINAL_CONDITIONS: readonly string[] = [...DECISIONS, 'Failed']

/** The errors of a write to `/approval`. */
export function validateApproval(draft: ApiObject, old: ApiObject): FieldError[] {
  const removed = FINAL_CONDITIONS.filter((type) => conditionsOf(draft, type).length < conditionsOf(old, type).length)
  return [...addedErrors(conditionErrors, draft, old), ...removed.map((type) => forbiddenChange('remove', type))]
}

/** The errors of a write to `/status`. */
export function validateSigning(draft: ApiObject, old: ApiObject): FieldError[] {
  const added = DECISIONS.filter((type) => conditionsOf(draft, type).length > conditionsOf(old, type).length)
  return [
    ...validateApproval(draft, old),
    ...added.map((type) => forbiddenChange('add', type)),
    ...certificateErrors(statusOf(draft), statusOf(old)),
  ]
}

/** A signer sends the approver's decision along. Any change that it has made to the decision is dropped. */
export function withStoredDecisions(draft: ApiObject, old: ApiObject): ApiObject {
  const stored = new Map(DECISIONS.map((type) => [type, conditionsOf(old, type)[0]]))
  const conditions = statusOf(draft).conditions?.map((sent) => stored.get(sent.type) ?? sent)
  return conditions ? { ...draft, status: { ...statusOf(draft), conditions } } : draft
}

function certificateErrors({ certificate = '' }: Status, { certificate: issued = '' }: Status): FieldError[] {
  const field = 'status.certificate'
  if (certificate === issued) return []
  if (issued) return [forbiddenField(field, 'updates may not modify existing certificate content')]
  if (PEM_BLOCK.test(Buffer.from(certificate, 'base64').toString())) return []
  return [invalidValue(field, '"<certificate data>"', 'must contain at least one CERTIFICATE PEM block')]
}

function conditionErrors(request: ApiObject): FieldError[] {
  const { conditions = [] } = statusOf(request)
  const decision = conditions.find(({ type }) => DECISIONS.includes(type))
  const errors = [...uniqueBy('type')(conditions, CONDITIONS, {})]
  for (const [index, { type, status }] of conditions.entries()) {
    const at = `${CONDITIONS}[${index}]`
    const allowed = FINAL_CONDITIONS.includes(type) ? ['True'] : ['False', 'True', 'Unknown']
    if (!type) errors.push(required(`${at}.type`))
    if (!status) errors.push(required(`${at}.status`))
    else if (!allowed.includes(status)) errors.push(notSupported(`${at}.status`, status, allowed))
    if (DECISIONS.includes(type) && type !== decision?.type) {
      errors.push(invalidValue(`${at}.type`, `"${type}"`, 'Approved and Denied conditions are mutually exclusive'))
    }
  }
  return errors
}

function forbiddenChange(change: string, type: string): FieldError {
  return forbiddenField(CONDITIONS, `updates may not ${change} a condition of type "${type}"`)
}

function statusOf({ status }: ApiObject): Status {
  return status ?? {}
}

function conditionsOf(request: ApiObject, type: string): readonly object[] {
  return statusOf(request).conditions?.filter((condition) => condition.type === type) ?? []
}
