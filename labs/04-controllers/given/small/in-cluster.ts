/**
 * Runs a small Deployment controller in the small cluster, simulated or real. kubectl needs more than step 4.20 asks for,
 * and a loop beside the controller adds it: revisions, conditions and Events. It also makes room on full nodes.
 */
import { type CoreEvent, controllerOf, type Deployment, type ReplicaSet, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { createStatusCompleter } from '#kit/client/complete-status.ts'
import { createControlLoop } from '#kit/client/control-loop.ts'
import { createEventRecorder } from '#kit/client/event-recorder.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { runComponent } from '#kit/contracts/component-end.ts'
import { makeRoom } from './make-room.ts'
import { hasTemplateOf, numberRevisions } from './revisions.ts'
import { completeRollout } from './rollout-status.ts'

const EVENT_LIFE_MS = 3_600_000
const EVENT_CHECK_MS = 600_000

export function deploymentsInCluster(run: (context: Context) => Promise<void>, context: Context): Promise<void> {
  const { client, clock } = context
  const loop = createControlLoop(context)
  const events = createEventRecorder({ ...context, component: 'deployment-controller' })
  const replicaSets = loop.cache<ReplicaSet>(resources.replicaSets)

  async function setsOf(deployment: Stored<Deployment>) {
    const own = (await replicaSets)().filter((set) => controllerOf(set)?.uid === deployment.metadata.uid)
    const current = own.find((set) => hasTemplateOf(set, deployment))
    return { current, old: own.filter((set) => set !== current) }
  }

  const completer = createStatusCompleter<Deployment>(client, resources.deployments, async (deployment, report = {}) =>
    completeRollout(deployment, report, (await setsOf(deployment)).current, clock.now()),
  )

  function recordScaling(set: Stored<ReplicaSet>, from = 0): void {
    const owner = controllerOf(set)
    const to = set.spec?.replicas ?? 1
    if (owner?.kind !== 'Deployment' || from === to) return
    const { apiVersion, kind, name, uid } = owner
    const subject = { apiVersion, kind, name, uid, namespace: set.metadata.namespace }
    const message = `Scaled ${to > from ? 'up' : 'down'} replica set ${set.metadata.name} from ${from} to ${to}`
    events.record(subject, 'Normal', 'ScalingReplicaSet', message)
  }

  async function followRollouts(): Promise<void> {
    const deployments = await loop.cache<Deployment>(resources.deployments)
    const sets = await replicaSets
    const sizes = () => new Map(sets().map(({ metadata, spec }) => [metadata.uid, spec?.replicas]))
    let lastSizes = sizes()
    await loop.run(async () => {
      for (const set of sets()) recordScaling(set, lastSizes.get(set.metadata.uid))
      lastSizes = sizes()
      completer.keepOnly(deployments())
      for (const deployment of deployments()) {
        await loop.attempt(`Deployment ${deployment.metadata.name}`, async () => {
          const { current, old } = await setsOf(deployment)
          if (current) await numberRevisions(client, deployment, current, old)
          await completer.refresh(deployment)
          if (current) await makeRoom(client, deployment, current, old)
        })
      }
    })
  }

  void followRollouts()
  void expireEvents(context)
  return runComponent(run, { ...context, client: completer.client })
}

/** In Kubernetes, a lease of etcd deletes an Event after an hour. The small etcd has no leases. */
async function expireEvents(context: Context): Promise<void> {
  const { client, clock, signal } = context
  const { attempt } = createControlLoop(context)
  while (!signal.aborted) {
    await pause(clock, EVENT_CHECK_MS, signal)
    await attempt('deleting old Events', async () => {
      for (const { metadata, lastTimestamp } of (await client.list<CoreEvent>(resources.coreEvents)).items) {
        if (Date.parse(lastTimestamp ?? metadata.creationTimestamp) + EVENT_LIFE_MS > clock.now()) continue
        await unlessMissing(client.delete(resources.coreEvents, { namespace: metadata.namespace, name: metadata.name }))
      }
    })
  }
}
