/** Trust bundles, and the requests with which kubelets get certificates for their pods. */
import type { ClusterTrustBundle, PodCertificateRequest } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { plainRow, rowWithStatus } from './row-parts.ts'

export const certificateRows: readonly KindRow[] = [
  plainRow<ClusterTrustBundle>(resources.clusterTrustBundles, {
    nameFormat: 'path-segment',
    allowUnconditionalUpdate: false,
    selectableFields: ({ spec }) => ({ 'spec.signerName': spec?.signerName ?? '' }),
  }),
  rowWithStatus<PodCertificateRequest>(resources.podCertificateRequests, {
    allowUnconditionalUpdate: false,
    selectableFields: ({ spec }) => ({
      'spec.nodeName': spec?.nodeName ?? '',
      'spec.podName': spec?.podName ?? '',
      'spec.signerName': spec?.signerName ?? '',
    }),
  }),
]
