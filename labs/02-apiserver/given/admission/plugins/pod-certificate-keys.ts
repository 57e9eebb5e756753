/**
 * The checks of a PodCertificateRequest that need its key, the time or the user. In upstream, they are part of
 * validation. Here they come after it, because the library that reads the key is loaded only when it is needed. They
 * cannot be disabled.
 *
 * Source: kubernetes `pkg/registry/certificates/podcertificaterequest/strategy.go`.
 */
import type { KeyObject } from 'node:crypto'
import type { PodCertificateRequest } from '#kit/api/objects.ts'
import { pemBlocks } from '#kit/api/pem.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { invalid } from '../../errors.ts'
import { forbiddenField } from '../../validation/field-errors.ts'
import { invalidField } from '../../validation/pod-certificate-request.ts'
import { parseCertificate } from '../../validation/trust-bundle.ts'
import type { AdmissionReview, ClusterView } from '../plugin.ts'
import { mayUseSigner } from './certificates.ts'

const REQUEST = 'spec.stubPKCS10Request'
const CURVES = ['prime256v1', 'secp384r1', 'secp521r1']
const CLOCK_SKEW_MS = 5 * 60_000

/** Throws Invalid. */
export async function checkPodCertificateKeys(review: AdmissionReview, cluster: ClusterView): Promise<void> {
  const { operation, subresource, row, name, draft, old } = review
  const isAnswer = subresource === 'status' && !isSameJson(draft?.status ?? {}, old?.status ?? {})
  if (operation !== 'CREATE' && !isAnswer) return
  const request = draft as unknown as PodCertificateRequest
  const { requestedKey } = await cluster.whenLoaded(import('./certificate-request.ts'))
  const requested = await requestedKey(request.spec.stubPKCS10Request).catch(() => undefined)
  const error = isAnswer ? await answerError(request, requested?.key, review, cluster) : requestError(requested)
  if (error) throw invalid(row.resource, name, [error])
}

function requestError(requested: { key: KeyObject; isSigned: boolean } | undefined): FieldError | undefined {
  if (!requested) return invalidField(REQUEST, 'must be a valid PKCS#10 CSR')
  const problem = keyProblem(requested.key) ?? (requested.isSigned ? undefined : 'invalid signature')
  return problem ? invalidField(REQUEST, problem) : undefined
}

function keyProblem({ asymmetricKeyType: type, asymmetricKeyDetails }: KeyObject): string | undefined {
  const { namedCurve = '', modulusLength = 0 } = asymmetricKeyDetails ?? {}
  if (type === 'ec')
    return CURVES.includes(namedCurve) ? undefined : 'elliptic public keys must use curve P256, P384, or P521'
  if (type === 'rsa')
    return [3072, 4096].includes(modulusLength) ? undefined : 'RSA keys must have modulus size 3072 or 4096'
  return type === 'ed25519' ? undefined : 'unknown public key type; supported types are Ed25519, ECDSA, and RSA'
}

async function answerError(
  { spec: { signerName }, status }: PodCertificateRequest,
  key: KeyObject | undefined,
  { user }: AdmissionReview,
  cluster: ClusterView,
): Promise<FieldError | undefined> {
  const [block] = pemBlocks(status?.certificateChain ?? '')
  const leaf = block && parseCertificate(block.base64)
  if (leaf && !key?.equals(leaf.publicKey)) {
    return invalidField('status.certificateChain', 'leaf certificate was not issued to the requested public key')
  }
  if (leaf && Math.abs(leaf.validFromDate.getTime() - cluster.now()) >= CLOCK_SKEW_MS) {
    return invalidField('status.notBefore', "must be set to within 5 minutes of kube-apiserver's current time")
  }
  if (!user || (await mayUseSigner(user, 'sign', signerName, cluster))) return undefined
  return forbiddenField('spec.signerName', `User "${user.name}" is not permitted to "sign" for signer "${signerName}"`)
}
