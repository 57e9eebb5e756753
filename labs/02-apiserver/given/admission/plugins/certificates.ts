/**
 * Certificates are identities, so the permission to write a CertificateSigningRequest is not enough: to approve it, a user
 * also needs the verb `approve` on its signer, and to sign it, the verb `sign`. And nobody can ask for a certificate of the
 * group `system:masters`, which may do everything.
 *
 * Source: kubernetes `plugin/pkg/admission/certificates/{approval,signing,subjectrestriction}`.
 */
import { isDeepStrictEqual } from 'node:util'
import { isAllowed } from '#apiserver/auth/rbac.ts'
import type { ApiObject, CertificateSigningRequest } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { UserInfo } from '#kit/contracts/apiserver.ts'
import { attributes } from '../../auth/rule-cover.ts'
import { forbidden } from '../../errors.ts'
import type { AdmissionPlugin, AdmissionReview, ClusterView } from '../plugin.ts'

const { group, plural } = resources.certificateSigningRequests
const CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client'

export const certificateApproval: AdmissionPlugin = {
  name: 'CertificateApproval',
  async admit(review, cluster) {
    if (isUpdateOf('approval', review)) await requireVerb('approve', review, cluster)
  },
}

export const certificateSigning: AdmissionPlugin = {
  name: 'CertificateSigning',
  async admit(review, cluster) {
    if (!isUpdateOf('status', review)) return
    const [now, before] = [review.draft, review.old].map((object) => csrOf(object).status)
    const isSame =
      now?.certificate === before?.certificate && isDeepStrictEqual(now?.conditions ?? [], before?.conditions ?? [])
    if (!isSame) await requireVerb('sign', review, cluster)
  },
}

export const certificateSubjectRestriction: AdmissionPlugin = {
  name: 'CertificateSubjectRestriction',
  async admit(review, cluster) {
    const { operation, row, subresource, name, draft } = review
    if (operation !== 'CREATE' || !isRequest(row) || subresource !== '') return
    if (csrOf(draft).spec.signerName !== CLIENT_SIGNER) return
    const groups = await requestedSubject('O', review, cluster)
    if (!groups.includes('system:masters')) return
    throw forbidden(row.resource, name, `use of ${CLIENT_SIGNER} signer with system:masters group is not allowed`)
  },
}

/** Pods trust the bundles of a signer. So only those who may `attest` for that signer can write them. */
export const clusterTrustBundleAttest: AdmissionPlugin = {
  name: 'ClusterTrustBundleAttest',
  async admit({ row, user, name, draft, old }, cluster) {
    if (row.resource.group !== group || row.resource.kind !== 'ClusterTrustBundle') return
    const { signerName }: { signerName?: string } = draft?.spec ?? {}
    if (!signerName || !user) return
    // The garbage collector changes only finalizers and owners. Labels count, because pods select bundles by them.
    const content = ({ spec, metadata }: ApiObject = {}) => [spec, metadata?.labels, metadata?.annotations]
    if (isDeepStrictEqual(content(draft), content(old))) return
    if (await mayUseSigner(user, 'attest', signerName, cluster)) return
    throw forbidden(row.resource, name, `user not permitted to attest for signerName "${signerName}"`)
  },
}

/** The values of one field in the subject of a new request. Throws Forbidden if the request cannot be read. */
export async function requestedSubject(
  field: 'CN' | 'O',
  { row, name, draft }: AdmissionReview,
  cluster: ClusterView,
): Promise<string[]> {
  const { subjectField } = await cluster.whenLoaded(import('./certificate-request.ts'))
  try {
    return subjectField(csrOf(draft).spec.request, field)
  } catch (error) {
    throw forbidden(row.resource, name, `failed to parse CSR: ${(error as Error).message}`)
  }
}

const csrOf = (object: ApiObject | undefined) => object as unknown as CertificateSigningRequest

const isRequest = ({ resource }: AdmissionReview['row']) => resource.group === group && resource.plural === plural

const isUpdateOf = (subresource: string, review: AdmissionReview) =>
  review.operation === 'UPDATE' && review.subresource === subresource && isRequest(review.row)

async function requireVerb(verb: 'approve' | 'sign', review: AdmissionReview, cluster: ClusterView): Promise<void> {
  const { user, old, row, name } = review
  const { signerName } = csrOf(old).spec
  if (!user || (await mayUseSigner(user, verb, signerName, cluster))) return
  throw forbidden(row.resource, name, `user not permitted to ${verb} requests with signerName "${signerName}"`)
}

/** A rule may name one signer, or all signers of a domain: `kubernetes.io/*`. */
export async function mayUseSigner(
  user: UserInfo,
  verb: 'approve' | 'sign' | 'attest',
  signerName: string,
  { policy }: ClusterView,
): Promise<boolean> {
  const { bindings } = await policy.now()
  const names = [signerName, `${signerName.split('/')[0]}/*`]
  return names.some((name) =>
    isAllowed(user, attributes({ verb, apiGroup: group, resource: 'signers', name }), bindings),
  )
}
