/** Trust bundles, and the requests with which kubelets get certificates for their pods. */
import type { ClusterTrustBundle, PodCertificateRequest } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { immutable } from '../validation/field-errors.ts'
import { DEFAULT_EXPIRATION_SECONDS, validateCertificateRequest } from '../validation/pod-certificate-request.ts'
import { validateTrustBundle } from '../validation/trust-bundle.ts'
import { plainRow, rowWithStatus } from './row-parts.ts'

export const certificateRows: readonly KindRow[] = [
  plainRow<ClusterTrustBundle>(resources.clusterTrustBundles, {
    nameFormat: 'path-segment',
    allowUnconditionalUpdate: false,
    validate: validateTrustBundle,
    validateUpdate: ({ spec }, old) => immutable('spec.signerName', spec?.signerName ?? '', old.spec?.signerName ?? ''),
    selectableFields: ({ spec }) => ({ 'spec.signerName': spec?.signerName ?? '' }),
  }),
  rowWithStatus<PodCertificateRequest>(resources.podCertificateRequests, {
    allowUnconditionalUpdate: false,
    // A kubelet needs the answer only once. In upstream, a controller deletes old requests.
    ttlSeconds: 30 * 60,
    applyDefaults({ spec }) {
      if (spec) spec.maxExpirationSeconds ??= DEFAULT_EXPIRATION_SECONDS
    },
    validateCreate: validateCertificateRequest,
    validateUpdate: ({ spec }, old) => immutable('spec', spec, old.spec),
    selectableFields: ({ spec }) => ({
      'spec.nodeName': spec?.nodeName ?? '',
      'spec.podName': spec?.podName ?? '',
      'spec.signerName': spec?.signerName ?? '',
    }),
  }),
]
