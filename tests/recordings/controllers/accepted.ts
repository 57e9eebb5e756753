/**
 * Known differences between our outcomes and upstream's, each with the reason why it is accepted. A difference is a
 * fact that only one side has. It begins with "ours: " or "upstream's: ".
 */

interface AcceptedDifference {
  readonly scenario?: RegExp
  readonly text: RegExp
  readonly reason: string
}

export const ACCEPTED: readonly AcceptedDifference[] = [
  {
    scenario: /^deployment-(stuck-rollout|proportional-scale)/,
    text: /: (Event Deployment d Normal ScalingReplicaSet: |ReplicaSet d-<hash> status\.observedGeneration: )/,
    reason: 'When many pods become ready at almost the same time, the number of steps of a rollout depends on chance.',
  },
  {
    text: /^upstream's: Event (Node \S+ Normal CIDRAssignmentFailed|Endpoints \S+ Warning FailedToCreateEndpoint): /,
    reason: "If upstream's cache lags, it repeats a write and reports the refusal. Ours has no Event for that.",
  },
  {
    scenario: /^hpa-/,
    text: /(FailedGetResourceMetric|\[ScalingActive\]\.message): .*unable to fetch metrics from resource metrics API: /,
    reason: 'Neither cluster has a metrics API, but the two API servers say so in different words.',
  },
  {
    scenario: /^hpa-/,
    text: /^upstream's: Event HorizontalPodAutoscaler h Warning FailedComputeMetricsReplicas: /,
    reason: 'Our autoscaler adds this second Event only if a pod has no request.',
  },
  {
    scenario: /^hpa-/,
    text: /^upstream's: HorizontalPodAutoscaler h status\.currentMetrics\[\]\.type: $/,
    reason: 'Upstream lists an empty entry for a metric that it cannot read.',
  },
  {
    text: /: Event PersistentVolume pv-del Warning VolumeFailedDelete: /,
    reason: 'Upstream can delete host paths below /tmp. Ours deletes only the volumes of its provisioner, and says so.',
  },
]
