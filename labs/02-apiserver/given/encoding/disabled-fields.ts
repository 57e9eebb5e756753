/**
 * Fields whose feature gate is off by default. They are known, so strict validation accepts them, and a value of the wrong
 * type is an error. But they are dropped without a warning, as upstream drops them.
 *
 * Source: the comments `+featureGate` in k8s.io/api; kubernetes `pkg/features/kube_features.go`.
 */
import { shortNameOf } from '../schemas/schemas.ts'

/** By type, wherever the type is used. */
export const DISABLED_FIELDS: Readonly<Record<string, readonly string[]>> = {
  'authentication.v1.TokenRequestSpec': ['attestations'],
  'batch.v1.JobSpec': ['scheduling'],
  'coordination.v1.LeaseSpec': ['preferredHolder', 'strategy'],
  'core.v1.ClusterTrustBundleProjection': ['user'],
  'core.v1.ConfigMapVolumeSource': ['defaultUser'],
  'core.v1.ContainerStatus': ['stopSignal'],
  'core.v1.DownwardAPIVolumeFile': ['user'],
  'core.v1.DownwardAPIVolumeSource': ['defaultUser'],
  'core.v1.EmptyDirVolumeSource': ['mode'],
  'core.v1.GRPCAction': ['mode'],
  'core.v1.HTTPGetAction': ['protocol'],
  'core.v1.KeyToPath': ['user'],
  'core.v1.Lifecycle': ['stopSignal'],
  'core.v1.NodeSpec': ['podPreemptionPolicy'],
  'core.v1.PersistentVolumeClaimStatus': ['healthStatus'],
  'core.v1.PodCertificateProjection': ['user'],
  'core.v1.PodSpec': ['evictionResponders', 'schedulingGroup'],
  'core.v1.PodStatus': ['nodeAllocatableResourceClaimStatuses', 'volumeHealth'],
  'core.v1.ProjectedVolumeSource': ['defaultUser'],
  'core.v1.SecretVolumeSource': ['defaultUser'],
  'core.v1.ServiceAccountTokenProjection': ['user'],
  'core.v1.VolumeMount': ['bindMountOptions'],
  'core.v1.VolumeMountStatus': ['volumeStatus'],
  'resource.v1.Device': ['nodeAllocatableResources'],
  'resource.v1.DeviceAttribute': ['bools', 'ints', 'strings', 'versions'],
  'resource.v1.DeviceCounterConsumption': ['compatibilityGroups'],
  'resource.v1.DeviceRequestAllocationResult': ['skipNodeOperations'],
  'resource.v1.DeviceSubRequest': ['derivedAttributes'],
  'resource.v1.ExactDeviceRequest': ['derivedAttributes'],
  'resource.v1.ResourceSliceSpec': ['partitionTypeAttribute', 'skipNodeOperations'],
  'storage.v1.CSINodeStatus': ['storageHealth'],
}

/** @param schemaName "io.k8s.api.core.v1.PodSpec" */
export function isDisabled(schemaName: string, field: string): boolean {
  return DISABLED_FIELDS[shortNameOf(schemaName)]?.includes(field) ?? false
}
