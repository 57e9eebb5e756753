/**
 * With a PodCertificateRequest, a kubelet asks a signer for the certificate of a pod. The spec never changes, and the
 * signer answers once: `Issued` with the certificate, `Denied`, or `Failed`.
 *
 * The checks that need the request's key are in `admission/plugins/pod-certificate-keys.ts`.
 *
 * Source: KEP-4317; kubernetes `pkg/apis/certificates/validation/validation.go`.
 */
import type { ApiObject, PodCertificateRequest } from '#kit/api/objects.ts'
import { pemBlocks } from '#kit/api/pem.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { invalidValue, notSupported, required, tooLong } from './field-errors.ts'
import { qualifiedNameProblem, subdomainProblem } from './names.ts'
import { signerName as checkSignerName } from './rules/cluster.ts'
import { parseCertificate } from './trust-bundle.ts'

type Spec = Partial<PodCertificateRequest['spec']>
type Status = NonNullable<PodCertificateRequest['status']>

export const DEFAULT_EXPIRATION_SECONDS = 24 * 3600
const MIN_SECONDS = 3600
const MAX_SECONDS = 91 * 24 * 3600
const MAX_UID_BYTES = 128
const REFRESH_MARGIN_MS = 10 * 60_000
const ANSWERS = ['Issued', 'Denied', 'Failed']
const CHAIN = 'status.certificateChain'

/** For a value that is too long to be shown. */
export function invalidField(field: string, detail: string): FieldError {
  return { reason: 'FieldValueInvalid', field, message: `Invalid value: ${detail}` }
}

export function validateCertificateRequest({ spec = {} }: { readonly spec?: Spec }): FieldError[] {
  const { signerName = '', maxExpirationSeconds: seconds = 0, unverifiedUserAnnotations = {} } = spec
  const errors = [...checkSignerName(signerName, 'spec.signerName', {})]
  const refuse = (field: string, value: string | number, problem: string | undefined) => {
    if (problem) errors.push(invalidValue(`spec.${field}`, JSON.stringify(value), problem))
  }
  for (const key of Object.keys(unverifiedUserAnnotations)) {
    const problem = key.includes('/')
      ? qualifiedNameProblem(key.toLowerCase())
      : 'must be a domain-prefixed key (such as "acme.io/foo")'
    refuse('unverifiedUserAnnotations', key, problem)
  }
  for (const kind of ['pod', 'serviceAccount', 'node'] as const) {
    const name = spec[`${kind}Name`] ?? ''
    const uid = spec[`${kind}UID`] ?? ''
    refuse(`${kind}Name`, name, subdomainProblem(name))
    if (!uid) refuse(`${kind}UID`, uid, 'must not be empty')
    if (uid.length > MAX_UID_BYTES) errors.push(tooLong(`spec.${kind}UID`, MAX_UID_BYTES))
  }
  const most = /^([^/]+\.)?kubernetes\.io\//.test(signerName) ? DEFAULT_EXPIRATION_SECONDS : MAX_SECONDS
  if (seconds < MIN_SECONDS || seconds > most) {
    refuse('maxExpirationSeconds', seconds, `must be in the range [${MIN_SECONDS}, ${most}]`)
  }
  if (!spec.stubPKCS10Request) {
    errors.push(
      invalidField('spec', 'exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set'),
    )
  }
  return errors
}

/** The errors of a write to `/status`. */
export function validateCertificateAnswer(draft: ApiObject, old: ApiObject): FieldError[] {
  const { conditions = [], ...issued } = (draft.status ?? {}) as Status
  if (isSameJson(draft.status ?? {}, old.status ?? {})) return []
  const errors = conditionErrors(conditions)
  if (errors.length > 0) return errors
  if ((old.status as Status | undefined)?.conditions?.length) {
    return [invalidField('status', 'immutable after PodCertificateRequest is issued, denied, or failed')]
  }
  const [answer] = conditions
  if (!answer)
    return [invalidField('status', 'status is immutable unless transitioning to "Issued", "Denied", or "Failed"')]
  if (answer.type === 'Issued') return certificateErrors(issued, (old.spec ?? {}) as Spec)
  const detail = 'non-condition status fields must be empty when denying or failing the PodCertificateRequest'
  return Object.values(issued).some(Boolean) ? [invalidField('status', detail)] : []
}

function conditionErrors(conditions: NonNullable<Status['conditions']>): FieldError[] {
  return conditions.flatMap(({ type, status, reason, lastTransitionTime }, i) => {
    const at = `status.conditions.[${i}]`
    if (!ANSWERS.includes(type)) return notSupported(`${at}.type`, type, ANSWERS)
    const detail = 'There may be at most one condition with type "Issued", "Denied", or "Failed"'
    if (i > 0) return invalidValue(`${at}.type`, `"${type}"`, detail)
    if (status !== 'True') return notSupported(`${at}.status`, status, ['True'])
    if (!lastTransitionTime) return required(`status.conditions[${i}].lastTransitionTime`)
    return reason ? [] : required(`status.conditions[${i}].reason`)
  })
}

/** The kubelet does not parse the certificate. It trusts the times in the status. */
function certificateErrors(status: Status, { maxExpirationSeconds = DEFAULT_EXPIRATION_SECONDS }: Spec): FieldError[] {
  const blocks = pemBlocks(status.certificateChain ?? '')
  if (blocks.length === 0)
    return [invalidField(CHAIN, 'issued certificate chain must contain at least one certificate')]
  if (blocks.some(({ type }) => type !== 'CERTIFICATE')) {
    return [invalidField(CHAIN, 'issued certificate chain must consist entirely of CERTIFICATE PEM blocks')]
  }
  const [leaf, ...others] = blocks.map(({ base64 }) => parseCertificate(base64))
  if (!leaf) return [invalidField(CHAIN, 'leaf certificate does not parse as valid X.509')]
  if (others.includes(undefined)) return [invalidField(CHAIN, 'intermediate certificate does not parse as valid X.509')]

  const missing = (['notBefore', 'notAfter', 'beginRefreshAt'] as const).filter((field) => !status[field])
  const detail = 'must be present and consistent with the issued certificate'
  if (missing.length > 0) return missing.map((field) => required(`status.${field}`, detail))
  const fromMs = leaf.validFromDate.getTime()
  const untilMs = leaf.validToDate.getTime()
  const refreshMs = Date.parse(status.beginRefreshAt!)
  const rules: [isBroken: boolean, field: string, detail: string][] = [
    [
      Date.parse(status.notBefore!) !== fromMs,
      'status.notBefore',
      'must be set to the NotBefore time encoded in the leaf certificate',
    ],
    [
      Date.parse(status.notAfter!) !== untilMs,
      'status.notAfter',
      'must be set to the NotAfter time encoded in the leaf certificate',
    ],
    [untilMs - fromMs < MIN_SECONDS * 1000, CHAIN, 'leaf certificate lifetime must be >= 1 hour'],
    [
      untilMs - fromMs > maxExpirationSeconds * 1000,
      CHAIN,
      `leaf certificate lifetime must be <= spec.maxExpirationSeconds (${maxExpirationSeconds})`,
    ],
    [
      refreshMs < fromMs + REFRESH_MARGIN_MS,
      'status.beginRefreshAt',
      'must be at least 10 minutes after status.notBefore',
    ],
    [
      refreshMs > untilMs - REFRESH_MARGIN_MS,
      'status.beginRefreshAt',
      'must be at least 10 minutes before status.notAfter',
    ],
  ]
  return rules.filter(([isBroken]) => isBroken).map(([, field, why]) => invalidField(field, why))
}
