/**
 * Trust bundles and pod certificates as sources of a projected volume.
 *
 * Source: kubernetes `pkg/apis/core/validation/validation.go` (validateProjectionSources).
 */
import { alike, anyOf, type FieldCheck, type FieldChecks, ifGiven, numberThat, requiredWordOf } from '../checks.ts'
import { invalidValue, required } from '../field-errors.ts'
import { goJson } from '../go-json.ts'
import { signerName } from './cluster.ts'
import { CERTIFICATE_FILES, filePath } from './volumes.ts'

/** One bundle by its name, or the bundles of a signer by their labels. */
const bundleChoice: FieldCheck = (value, path, { name, signerName: signer, labelSelector }) => {
  if (signer !== undefined) {
    if (name === undefined) return signerName(signer, `${path}.signerName`, {})
    return [
      invalidValue(
        path,
        goJson('core/v1.ClusterTrustBundleProjection', value),
        'only one of name and signerName may be used',
      ),
    ]
  }
  if (name === undefined) return [required(path, 'either name or signerName must be specified')]
  if (name === '') return [required(`${path}.name`, 'must be a valid object name')]
  const detail = 'labelSelector must be unset if name is specified'
  return labelSelector ? [invalidValue(`${path}.labelSelector`, JSON.stringify(labelSelector), detail)] : []
}

const HOUR_SECONDS = 3600
const DAY_SECONDS = 24 * HOUR_SECONDS

const lifetime: FieldCheck = (value, path, part) => {
  const most = /^([^/]*\.)?kubernetes\.io\//.test(String(part.signerName)) ? DAY_SECONDS : 91 * DAY_SECONDS
  const bound = Number(value) < HOUR_SECONDS ? `>= ${HOUR_SECONDS}` : `<= ${most}`
  const isAllowed = (seconds: number) => seconds >= HOUR_SECONDS && seconds <= most
  return numberThat(isAllowed, `if provided, maxExpirationSeconds must be ${bound}`)(value, path, part)
}

export const certificateVolumeChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.ClusterTrustBundleProjection': { '': bundleChoice, path: filePath },
  'core.v1.PodCertificateProjection': {
    signerName,
    keyType: requiredWordOf(['RSA3072', 'RSA4096', 'ECDSAP256', 'ECDSAP384', 'ECDSAP521', 'ED25519']),
    maxExpirationSeconds: lifetime,
    ...alike(CERTIFICATE_FILES.join(' '), ifGiven(filePath)),
    '': anyOf(CERTIFICATE_FILES, 'specify at least one of credentialBundlePath, keyPath, and certificateChainPath'),
  },
}
