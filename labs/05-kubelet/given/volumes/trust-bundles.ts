/**
 * `clusterTrustBundle`: a file with the certificates of the authorities that a pod trusts. The pod names one
 * ClusterTrustBundle, or selects those of a signer by their labels. One watch serves all pods, and starts with the first.
 *
 * Source: KEP-3257; kubernetes `pkg/kubelet/clustertrustbundle/clustertrustbundle_manager.go`.
 */
import type { ClusterTrustBundle, ClusterTrustBundleProjection } from '#kit/api/objects.ts'
import { formatPem, pemBlocks } from '#kit/api/pem.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { ListWatch } from '#kit/contracts/list-watch.ts'
import type { Log } from '#kit/contracts/log.ts'
import { ContainerConfigError } from '../containers/config-error.ts'

/** A pod waits so long for the first list. Then its mount fails, and is tried again. */
const LIST_TIMEOUT_MS = 5_000

export function createTrustBundles({ client, clock, log }: { client: ApiClient; clock: Clock; log: Log }) {
  let watch: ListWatch<ClusterTrustBundle> | undefined
  let isStopped = false

  async function allBundles(): Promise<readonly ClusterTrustBundle[]> {
    if (isStopped) throw new ContainerConfigError('the kubelet has stopped')
    watch ??= startListWatch({ client, clock, log, resource: resources.clusterTrustBundles })
    const { promise: timeout, reject } = Promise.withResolvers<never>()
    const timer = clock.setTimer(LIST_TIMEOUT_MS, () =>
      reject(new ContainerConfigError('ClusterTrustBundles cannot be listed')),
    )
    await Promise.race([watch.synced, timeout]).finally(() => timer.cancel())
    return watch.list()
  }

  return {
    anchorsFor: async (projection: ClusterTrustBundleProjection) => trustAnchors(await allBundles(), projection),
    stop() {
      isStopped = true
      watch?.stop()
    },
  }
}

/** The certificates as PEM, each once. Their order is fixed, so that the file changes only if they do. */
export function trustAnchors(
  bundles: readonly ClusterTrustBundle[],
  { name, signerName, labelSelector, optional }: ClusterTrustBundleProjection,
): string {
  const selected = bundles.filter(({ metadata, spec }) =>
    name
      ? metadata?.name === name
      : spec.signerName === signerName && matchesLabelSelector(labelSelector, metadata?.labels),
  )
  if (selected.length === 0 && !optional) {
    throw new ContainerConfigError(
      name
        ? `while getting ClusterTrustBundle: clustertrustbundle.certificates.k8s.io "${name}" not found`
        : 'combination of signerName and labelSelector matched zero ClusterTrustBundles',
    )
  }
  const anchors = selected.flatMap(({ spec }) => pemBlocks(spec.trustBundle)).map(formatPem)
  return [...new Set(anchors)].sort().join('')
}
