/**
 * Our sentences for `kubectl explain`, by a type or a field of it. They describe the kinds that `kubernetes-types` lacks, and
 * the fields that people write by hand. Where that package has a description, too, it is out of date. Other new fields have none.
 */
export const OWN_DESCRIPTIONS: Readonly<Record<string, string>> = {
  'admissionregistration/v1.MutatingAdmissionPolicy': 'Changes objects during admission, with expressions in CEL.',
  'admissionregistration/v1.MutatingAdmissionPolicyBinding':
    'Puts a MutatingAdmissionPolicy into effect, and names its parameters.',
  'apiregistration/v1.APIService': 'Says which server serves a version of an API group.',
  'certificates/v1.ClusterTrustBundle': 'Root certificates that pods can mount.',
  'certificates/v1.PodCertificateRequest': "A kubelet's request to a signer for the certificate of a pod.",
  'metrics/v1beta1.NodeMetrics': 'The CPU and memory that a node uses.',
  'metrics/v1beta1.PodMetrics': 'The CPU and memory that the containers of a pod use.',
  'networking/v1.IPAddress': 'Records that an IP address is in use, and by which object.',
  'networking/v1.ServiceCIDR': 'A range from which Services get their cluster IPs.',
  'resource/v1.DeviceClass': 'A category of devices that claims can ask for.',
  'resource/v1.DeviceTaintRule': 'Adds a taint to the devices that it selects.',
  'resource/v1.ResourceClaim': 'A request for devices, such as GPUs, that pods can share.',
  'resource/v1.ResourceClaimTemplate': 'A pattern from which each pod gets a ResourceClaim of its own.',
  'resource/v1.ResourceSlice': 'Devices that a driver offers.',
  'storage/v1.VolumeAttributesClass': 'Settings of a storage driver that can change while a volume exists.',
  'storagemigration/v1.StorageVersionMigration': 'Asks that all objects of a resource are written to etcd again.',

  'autoscaling/v2.HPAScalingRules.tolerance':
    'How far a metric may be from its target before the autoscaler acts in this direction. The default is 0.1.',
  'core/v1.Container.restartPolicy':
    "Always, OnFailure or Never, in place of the pod's policy. An init container with Always is a sidecar.",
  'core/v1.Container.restartPolicyRules': 'What happens after certain exit codes. The first rule that matches counts.',
  'core/v1.EnvVarSource.fileKeyRef': 'Takes the value from a file of variables in an emptyDir volume.',
  'core/v1.PodResourceClaim.resourceClaimName': "A ResourceClaim in the pod's namespace.",
  'core/v1.PodResourceClaim.resourceClaimTemplateName': 'A ResourceClaimTemplate from which the claim is made.',
  'core/v1.PodSecurityContext.supplementalGroupsPolicy': "Whether the image's groups are added: Merge or Strict.",
  'core/v1.PodSpec.hostnameOverride': 'The host name that the pod sees. It has no effect on DNS records.',
  'core/v1.PodSpec.resources': 'The requests and limits of the whole pod, which its containers share.',
  'core/v1.Volume.image': 'The files of an image, mounted read-only.',
  'core/v1.VolumeProjection.podCertificate': 'A private key and a certificate, which the kubelet gets and renews.',
}
