/**
 * A ClusterTrustBundle holds the certificates of authorities, which pods can mount. If it belongs to a signer, its name
 * begins with that of the signer, so that nobody else can take the name.
 *
 * Source: KEP-3257; kubernetes `pkg/apis/certificates/validation/validation.go`.
 */
import { X509Certificate } from 'node:crypto'
import type { ClusterTrustBundle } from '#kit/api/objects.ts'
import { type PemBlock, pemBlocks } from '#kit/api/pem.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { invalidValue, tooLong } from './field-errors.ts'
import { subdomainProblem } from './names.ts'
import { signerName as checkSignerName } from './rules/cluster.ts'

const MAX_BYTES = 1024 * 1024

export function validateTrustBundle({ metadata, spec }: Partial<ClusterTrustBundle>): FieldError[] {
  const { name = '' } = metadata ?? {}
  const { signerName = '', trustBundle = '' } = spec ?? {}
  const problem = nameProblem(name, signerName)
  return [
    ...(problem ? [invalidValue('metadata.name', JSON.stringify(name), problem)] : []),
    ...(signerName ? checkSignerName(signerName, 'spec.signerName', {}) : []),
    ...(trustBundle.length > MAX_BYTES
      ? [tooLong('spec.trustBundle', MAX_BYTES)]
      : anchorProblems(pemBlocks(trustBundle)).map((one) =>
          invalidValue('spec.trustBundle', '"<value omitted>"', one),
        )),
  ]
}

function nameProblem(name: string, signerName: string): string | undefined {
  if (!signerName && name.includes(':')) return 'ClusterTrustBundle without signer name must not have ":" in its name'
  const prefix = signerName && `${signerName.replaceAll('/', ':')}:`
  if (name.startsWith(prefix)) return subdomainProblem(name.slice(prefix.length))
  return `ClusterTrustBundle for signerName ${signerName} must be named with prefix ${prefix}`
}

function anchorProblems(blocks: readonly PemBlock[]): string[] {
  if (blocks.length === 0) return ['at least one trust anchor must be provided']
  const problems = blocks.flatMap((block, i) => {
    const problem = blockProblem(block)
    return problem ? `entry ${i} ${problem}` : []
  })
  if (problems.length > 0) return problems
  const places = [...Map.groupBy(blocks.keys(), (i) => blocks[i]!.base64).values()]
  return places.filter(({ length }) => length > 1).map((all) => `duplicate trust anchor (indices [${all.join(' ')}])`)
}

function blockProblem({ type, hasHeaders, base64 }: PemBlock): string | undefined {
  if (type !== 'CERTIFICATE') return `has bad block type: ${type}`
  if (hasHeaders) return 'has PEM block headers'
  // A browser has no parser for certificates.
  if (!X509Certificate) return undefined
  const certificate = parseCertificate(base64)
  if (!certificate) return 'does not parse as X.509'
  return certificate.ca ? undefined : 'does not have the CA bit set'
}

/** Undefined if this is not a certificate. */
export function parseCertificate(base64: string): X509Certificate | undefined {
  try {
    return new X509Certificate(Buffer.from(base64, 'base64'))
  } catch {
    return undefined
  }
}
