/**
 * All rules. If several are broken at once, the first one in its list is reported, so causes come before their effects.
 */
import { replicasFollowLoad } from './autoscalers.ts'
import { concurrencyPolicy, oneJobPerTime, scheduleIsKept } from './cron-jobs.ts'
import { daemonSetsAreComplete, daemonsStayAvailable, oneDaemonPerNode } from './daemon-sets.ts'
import { maxSurge, maxUnavailable, rolloutStatus, rolloutsEnd } from './deployments.ts'
import {
  disruptionBudget,
  evictingTaints,
  nodesRecover,
  silentNodes,
  taintEviction,
  taintsOfUsers,
} from './disruptions.ts'
import { collectsOnlyGarbage, dependentsFirst, namespaceGoesLast, nothingIsLeft } from './garbage.ts'
import { pullPolicy } from './image-pulls.ts'
import { countedBeforeReleased, jobsEnd, parallelism, podsCountOnce } from './jobs.ts'
import { names } from './names.ts'
import { networkPolicies } from './network-policies.ts'
import { evictionOrder, pressureLasts } from './node-pressure.ts'
import { adoption, deletesOnlyOwn, ownersShareNamespace } from './ownership.ts'
import { podLifecycle } from './pod-lifecycle.ts'
import { containersStopFirst, gracefulTermination, podsRun, uniqueAddresses } from './pods.ts'
import { preemption } from './preemption.ts'
import { preferences } from './preferences.ts'
import { replicaCount, replicaSetsAreComplete } from './replica-sets.ts'
import { restartBackOff } from './restarts.ts'
import { onlyServiceRules, servicesLeadToPods } from './routes.ts'
import type { EndRule, WriteRule } from './rule.ts'
import { nodeCapacity, nodeMatches, podAffinity, podsAreScheduled } from './scheduling.ts'
import { endpointsAreReadyPods, loadBalancers, uniqueServiceAddresses } from './services.ts'
import { orderedPods, ordinalRunsOnce, ownClaims, statefulSetsAreComplete, updateStrategy } from './stateful-sets.ts'
import { oneLeader, quota, writesStay, writesStop } from './storage.ts'
import { udpFlows } from './udp-flows.ts'
import { claimsAreBound, dataStays, oneClaimPerVolume, volumesAreReclaimed } from './volumes.ts'

export const WRITE_RULES: readonly WriteRule[] = [
  nodeCapacity,
  nodeMatches,
  podAffinity,
  preferences,
  preemption,
  ownersShareNamespace,
  deletesOnlyOwn,
  adoption,
  collectsOnlyGarbage,
  dependentsFirst,
  namespaceGoesLast,
  replicaCount,
  maxSurge,
  maxUnavailable,
  rolloutStatus,
  ordinalRunsOnce,
  orderedPods,
  updateStrategy,
  ownClaims,
  daemonsStayAvailable,
  oneDaemonPerNode,
  podsCountOnce,
  countedBeforeReleased,
  parallelism,
  concurrencyPolicy,
  oneJobPerTime,
  disruptionBudget,
  silentNodes,
  taintEviction,
  taintsOfUsers,
  evictingTaints,
  evictionOrder,
  podLifecycle,
  restartBackOff,
  pullPolicy,
  containersStopFirst,
  gracefulTermination,
  uniqueAddresses,
  uniqueServiceAddresses,
  quota,
  oneLeader,
  oneClaimPerVolume,
  dataStays,
]

export const END_RULES: readonly EndRule[] = [
  writesStay,
  nodesRecover,
  pressureLasts,
  nothingIsLeft,
  podsAreScheduled,
  podsRun,
  replicaSetsAreComplete,
  rolloutsEnd,
  statefulSetsAreComplete,
  daemonSetsAreComplete,
  replicasFollowLoad,
  jobsEnd,
  scheduleIsKept,
  endpointsAreReadyPods,
  loadBalancers,
  servicesLeadToPods,
  onlyServiceRules,
  udpFlows,
  names,
  networkPolicies,
  claimsAreBound,
  volumesAreReclaimed,
  writesStop,
]
