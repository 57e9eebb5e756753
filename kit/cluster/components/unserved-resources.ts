/**
 * Resources that the API server stores, and for which this cluster has no controller. A client that writes one gets a warning, because the
 * object has no effect: `docs/compatibility.md` says what to expect instead.
 *
 * The names are those of `kubectl api-resources`, with the group.
 */
export const UNSERVED_RESOURCES: readonly string[] = ['volumeattachments.storage.k8s.io', 'ingresses.networking.k8s.io']
