/** Starts all controllers of kube-controller-manager. Given. */
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { startAutoscalerController } from './autoscaler/controller.ts'
import { startApprovingController } from './certificates/approving.ts'
import type { SigningAuthority } from './certificates/authority.ts'
import { startCertificateCleaner } from './certificates/cleaning.ts'
import { startSigningController } from './certificates/signing.ts'
import { startClusterRoleAggregation } from './cluster-roles/aggregation.ts'
import { startCronJobController } from './cron-job/controller.ts'
import { startDaemonSetController } from './daemon-set/controller.ts'
import { startDeploymentController } from './deployment/controller.ts'
import { startDisruptionController } from './disruption/controller.ts'
import { startMarkController } from './disruption/stale-marks.ts'
import { startEndpointSliceController, startEndpointsController } from './endpoints/controllers.ts'
import { startMirroringController } from './endpoints/mirroring.ts'
import type { ControllerContext } from './framework/controller.ts'
import { startGarbageCollector } from './garbage/controller.ts'
import { startJobController } from './job/controller.ts'
import { startJobOrphanController } from './job/orphans.ts'
import { startTtlAfterFinishedController } from './job/ttl.ts'
import { startNamespaceController } from './namespaces/controller.ts'
import { startRootCaPublisher, startServiceAccountController } from './namespaces/default-objects.ts'
import { startNodeLifecycleController, startTaintEvictionController } from './nodes/controllers.ts'
import { type NodeRanges, startNodeIpamController } from './nodes/ipam.ts'
import { startPodGarbageCollector, startTerminatedPodCollector, startUnscheduledPodCollector } from './nodes/pod-gc.ts'
import { startTtlController } from './nodes/ttl.ts'
import type { EvictionRates } from './nodes/zones.ts'
import { startQuotaController } from './quota/controller.ts'
import { startReplicaSetController } from './replicaset/controller.ts'
import { type CommonOptions, runControllers, type Starters } from './run-controllers.ts'
import { startTokenSecretController } from './service-accounts/token-secrets.ts'
import { startStatefulSetController } from './stateful-set/controller.ts'
import { startVolumeBinder } from './volumes/controller.ts'
import { startEphemeralVolumeController } from './volumes/ephemeral.ts'
import { startClaimProtection, startVolumeProtection } from './volumes/protection.ts'
import { startLocalFolderProvisioner } from './volumes/provisioner.ts'
import type { RemoveFolder } from './volumes/remove-folder.ts'

export interface ControllerManagerOptions extends CommonOptions {
  /** A node without a heartbeat for this long counts as dead. Default 50 s. */
  readonly nodeMonitorGracePeriodMs?: number
  /** The interval of checks of the heartbeats. Default 5 s. */
  readonly nodeMonitorPeriodMs?: number
  /** The rates of evictions from failed nodes. Default: as upstream. */
  readonly evictionRates?: EvictionRates
  /** The number of terminated pods that are kept. Default 12,500. */
  readonly terminatedPodThreshold?: number
  /** PEM. Every namespace gets it in the ConfigMap kube-root-ca.crt. */
  readonly rootCertificateAuthority?: string | undefined
  /** Signs the tokens in Secrets, with these claims. Without it, Secrets get no tokens. */
  readonly signToken?: ((claims: object) => string) | undefined
  /** The directory for volumes of the default storage class. Without it, there is no such class. */
  readonly localVolumeDirectory?: string | undefined
  /** Deletes the data of such a volume. Default: from this machine's disk. */
  readonly removeFolder?: RemoveFolder | undefined
  /** Signs approved CertificateSigningRequests. Without it, requests are not signed. */
  readonly signingAuthority?: SigningAuthority | undefined
  /** The longest time for which certificates are signed. Default one year. */
  readonly signingSeconds?: number
  /** The ranges from which nodes get the addresses of their pods. Without them, nodes must bring their own. */
  readonly nodeRanges?: NodeRanges | undefined
}

export async function startControllerManager(options: ControllerManagerOptions): Promise<RunningComponent> {
  const { nodeMonitorGracePeriodMs = 50_000, nodeMonitorPeriodMs = 5_000 } = options
  const { rootCertificateAuthority, localVolumeDirectory, signingAuthority, nodeRanges, signToken } = options
  const monitoring = { graceMs: nodeMonitorGracePeriodMs, periodMs: nodeMonitorPeriodMs, rates: options.evictionRates }
  const starters: Starters = {
    serviceaccount: startServiceAccountController,
    deployment: startDeploymentController,
    replicaset: (context) => startReplicaSetController(context, 'replicaSets'),
    replicationcontroller: (context) => startReplicaSetController(context, 'replicationControllers'),
    daemonset: startDaemonSetController,
    statefulset: startStatefulSetController,
    job: startJobController,
    joborphans: startJobOrphanController,
    cronjob: startCronJobController,
    ttlafterfinished: startTtlAfterFinishedController,
    horizontalpodautoscaler: startAutoscalerController,
    endpointslice: startEndpointSliceController,
    endpoint: startEndpointsController,
    endpointslicemirroring: startMirroringController,
    nodelifecycle: (context) => startNodeLifecycleController(context, monitoring),
    tainteviction: startTaintEvictionController,
    podgc: startPodGarbageCollector,
    terminatedpodgc: (context) => startTerminatedPodCollector(context, options.terminatedPodThreshold),
    unscheduledpodgc: startUnscheduledPodCollector,
    ttl: startTtlController,
    persistentvolumebinder: startVolumeBinder,
    persistentvolumeclaimprotection: startClaimProtection,
    persistentvolumeprotection: startVolumeProtection,
    ephemeralvolume: startEphemeralVolumeController,
    disruption: startDisruptionController,
    stalepoddisruption: startMarkController,
    resourcequota: startQuotaController,
    garbagecollector: startGarbageCollector,
    namespace: startNamespaceController,
    clusterroleaggregation: startClusterRoleAggregation,
    csrcleaner: startCertificateCleaner,
    ...(signingAuthority && {
      csrapproving: (context: ControllerContext) => startApprovingController(context, signingAuthority),
      csrsigning: (context: ControllerContext) =>
        startSigningController(context, signingAuthority, options.signingSeconds),
    }),
    ...(nodeRanges && { nodeipam: (context: ControllerContext) => startNodeIpamController(context, nodeRanges) }),
    ...(localVolumeDirectory && {
      localfolderprovisioner: (context: ControllerContext) =>
        startLocalFolderProvisioner(context, localVolumeDirectory, options.removeFolder),
    }),
    ...(rootCertificateAuthority && {
      rootcapublisher: (context: ControllerContext) => startRootCaPublisher(context, rootCertificateAuthority),
    }),
    ...(signToken && {
      serviceaccounttoken: (context: ControllerContext) =>
        startTokenSecretController(context, { sign: signToken, certificateAuthority: rootCertificateAuthority ?? '' }),
    }),
  }
  return runControllers('kube-controller-manager', starters, options)
}
