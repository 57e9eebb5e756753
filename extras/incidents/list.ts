/** All incidents. An incident's number is its place here, from 1. */
import { incident as frozenCluster } from './clusters/frozen-cluster/incident.ts'
import { incident as nightlyOutage } from './clusters/nightly-outage/incident.ts'
import { incident as noNewPods } from './clusters/no-new-pods/incident.ts'
import { incident as oneMachine } from './clusters/one-machine/incident.ts'
import { incident as silentNode } from './clusters/silent-node/incident.ts'
import { incident as closedDoor } from './components/closed-door/incident.ts'
import { incident as needlessRestarts } from './components/needless-restarts/incident.ts'
import { incident as oneMemberDown } from './components/one-member-down/incident.ts'
import { incident as releaseOutage } from './components/release-outage/incident.ts'
import { incident as roomToSpare } from './components/room-to-spare/incident.ts'
import { incident as worksInStaging } from './components/works-in-staging/incident.ts'
import type { Incident } from './incident.ts'
import { incident as monday } from './monday/incident.ts'
import { incident as crashLoop } from './workloads/crash-loop/incident.ts'
import { incident as endlessDrain } from './workloads/endless-drain/incident.ts'
import { incident as lostRequests } from './workloads/lost-requests/incident.ts'
import { incident as pendingPods } from './workloads/pending-pods/incident.ts'
import { incident as restartsUnderLoad } from './workloads/restarts-under-load/incident.ts'
import { incident as stuckRollout } from './workloads/stuck-rollout/incident.ts'
import { incident as terminatingNamespace } from './workloads/terminating-namespace/incident.ts'

export const INCIDENTS: readonly Incident[] = [
  pendingPods,
  crashLoop,
  lostRequests,
  stuckRollout,
  endlessDrain,
  terminatingNamespace,
  restartsUnderLoad,
  noNewPods,
  nightlyOutage,
  oneMachine,
  frozenCluster,
  silentNode,
  roomToSpare,
  needlessRestarts,
  releaseOutage,
  closedDoor,
  worksInStaging,
  oneMemberDown,
  monday,
]
