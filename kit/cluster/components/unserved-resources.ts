/**
 * Resources that the API server stores, and for which this cluster has no controller. A client that writes one gets a warning, because the
 * object has no effect: `docs/compatibility.md` says what to expect instead.
 *
 * The names are those of `kubectl api-resources`, with the group.
 */
export const UNSERVED_RESOURCES: readonly string[] = [
  'deviceclasses.resource.k8s.io',
  'devicetaintrules.resource.k8s.io',
  'ingresses.networking.k8s.io',
  'ipaddresses.networking.k8s.io',
  'resourceclaims.resource.k8s.io',
  'resourceclaimtemplates.resource.k8s.io',
  'resourceslices.resource.k8s.io',
  'servicecidrs.networking.k8s.io',
  'storageversionmigrations.storagemigration.k8s.io',
  'volumeattachments.storage.k8s.io',
  'volumeattributesclasses.storage.k8s.io',
]
