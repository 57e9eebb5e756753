/**
 * The rules of the built-in Kubernetes signers. A signer is a rule about the requests that it accepts, and a promise of
 * the purpose of its certificates. Given.
 *
 * Source: Kubernetes documentation, "Certificates and Certificate Signing Requests" (Kubernetes signers).
 */
import type { CertificateSigningRequest } from '#kit/api/objects.ts'
import type { RequestedCertificate } from './authority.ts'

export const KUBELET_CLIENT = 'kubernetes.io/kube-apiserver-client-kubelet'

type SignerCheck = (asked: RequestedCertificate, usages: readonly string[]) => string | undefined

/** `kubernetes.io/legacy-unknown` is omitted: its certificates are not trusted for anything. */
const SIGNERS: Readonly<Record<string, SignerCheck>> = {
  // Members of this group may do everything, and their rights cannot be revoked. Upstream refuses such a request when it is created.
  'kubernetes.io/kube-apiserver-client': ({ organizations }, usages) =>
    organizations.includes('system:masters')
      ? 'use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed'
      : problemOfClientUsages(usages),
  [KUBELET_CLIENT]: (asked, usages) =>
    problemOfNode(asked) ??
    problemOfNames(asked, ['dnsNames', 'emails', 'ips', 'uris']) ??
    problemOfUsages(usages, 'client auth'),
  'kubernetes.io/kubelet-serving': (asked, usages) =>
    problemOfNode(asked) ??
    (asked.dnsNames.length + asked.ips.length === 0 ? 'DNS or IP subjectAltName is required' : undefined) ??
    problemOfNames(asked, ['emails', 'uris']) ??
    problemOfUsages(usages, 'server auth'),
}

export function isSignedHere({ spec }: CertificateSigningRequest): boolean {
  return Object.hasOwn(SIGNERS, spec.signerName)
}

/** Why the signer refuses the request; undefined if it accepts it. */
export function problemOf({ spec }: CertificateSigningRequest, asked: RequestedCertificate): string | undefined {
  return SIGNERS[spec.signerName]?.(asked, spec.usages ?? [])
}

function problemOfClientUsages(usages: readonly string[]): string | undefined {
  const unknown = usages.find((usage) => !['client auth', 'digital signature', 'key encipherment'].includes(usage))
  if (unknown) return `invalid usage for client certificate: ${unknown}`
  return usages.includes('client auth') ? undefined : 'missing required usage for client certificate: client auth'
}

function problemOfNode({ organizations, commonName }: RequestedCertificate): string | undefined {
  if (organizations.join() !== 'system:nodes') return 'subject organization is not system:nodes'
  return commonName.startsWith('system:node:') ? undefined : 'subject common name does not begin with system:node:'
}

const NAMES = { dnsNames: 'DNS', emails: 'Email', ips: 'IP', uris: 'URI' } as const

function problemOfNames(asked: RequestedCertificate, forbidden: readonly (keyof typeof NAMES)[]): string | undefined {
  const found = forbidden.find((kind) => asked[kind].length > 0)
  return found && `${NAMES[found]} subjectAltNames are not allowed`
}

/** Only RSA keys need `key encipherment`. */
function problemOfUsages(usages: readonly string[], purpose: string): string | undefined {
  const wanted = [purpose, 'digital signature', 'key encipherment'].sort()
  const given = new Set([...usages, 'key encipherment'])
  return [...given].sort().join() === wanted.join() ? undefined : `usages did not match [${wanted.join(' ')}]`
}
