/**
 * The scheduler. Its parts, in the order in which a pod meets them:
 *
 *   event-handlers.ts    watches nodes and pods, and puts pending pods into the queue
 *   queue-moves.ts       gives pods another chance after a change in the cluster
 *   scheduling-loop.ts   takes the next pod from the queue
 *   schedule-one.ts      the scheduling cycle picks a node, and the binding cycle tells the API server
 *
 * The scheduler stores nothing. After a restart it lists nodes and pods again, and continues.
 *
 * Source: kube-scheduler `pkg/scheduler/scheduler.go`.
 */
import type { PodDisruptionBudget } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import { systemEntropy } from '#kit/contracts/entropy.ts'
import { type Log, silentLog } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { NodeCache } from '#scheduler/cache.ts'
import { SchedulingQueue } from '#scheduler/queue.ts'
import { DEFAULT_PROFILE, type Profile } from './configuration/profile.ts'
import { watchWorkloads } from './default-spread.ts'
import { watchNodesAndPods } from './event-handlers.ts'
import { createEventRecorder } from './event-recorder.ts'
import { PartialSearch } from './partial-search.ts'
import { Nominations } from './preemption/nominations.ts'
import { Preemptor } from './preemption/preemptor.ts'
import { QueueMoves } from './queue-moves.ts'
import { Rejections } from './rejections.ts'
import { PodScheduler } from './schedule-one.ts'
import { SchedulingLoop } from './scheduling-loop.ts'
import { watchVolumes } from './volumes.ts'

export interface SchedulerOptions {
  readonly client: ApiClient
  readonly clock?: Clock
  readonly log?: Log
  /** In [0, 1), for ties. */
  readonly random?: () => number
  /** Each with a name of its own. */
  readonly profiles?: readonly Profile[]
  /** 0: depends on the size of the cluster. */
  readonly percentageOfNodesToScore?: number
}

export async function startScheduler(options: SchedulerOptions): Promise<RunningComponent> {
  const { client, clock = systemClock, log = silentLog, profiles = [DEFAULT_PROFILE] } = options
  const { random = systemEntropy.random } = options
  const api = { client, clock, log }

  // The scheduler's state.
  const queue = new SchedulingQueue()
  const cache = new NodeCache()
  const nominations = new Nominations()
  const rejections = new Rejections()
  const events = createEventRecorder(client, clock, log)

  // Wake-ups of the loop.
  const loop = new SchedulingLoop(queue, clock, log)
  const moves = new QueueMoves({ queue, rejections, clock, wake: () => loop.wake() })
  const watched = { ...api, queue, cache, nominations, rejections, events, moves, profiles }
  const { nodes, pods, selectors } = watchNodesAndPods({ ...watched, wake: () => loop.wake() })
  const budgets = startListWatch<PodDisruptionBudget>({ ...api, resource: resources.podDisruptionBudgets })
  const volumes = watchVolumes({ ...api, changed: () => moves.movePodsWithClaims() })
  const spreadsByDefault = profiles.some(({ args }) => args.PodTopologySpread.defaultingType === 'System')
  const workloads = watchWorkloads(api, spreadsByDefault)

  // Reactions to changes in the cluster.
  const moveAllPods = () => moves.moveAllPods()
  const preemptor = new Preemptor({ ...api, events, nominations, budgets: budgets.list, moveAllPods })
  const search = new PartialSearch(options.percentageOfNodesToScore)
  const scheduler = new PodScheduler({
    ...watched,
    pods,
    selectors,
    volumes,
    workloads: workloads.list,
    preemptor,
    search,
    random,
    wake: () => loop.wake(),
  })

  // Without all lists, the scheduler would give away resources that are in use, or evict pods that a budget protects.
  void Promise.all([nodes.synced, pods.synced, budgets.synced, workloads.synced]).then(() => {
    log.info(`knows ${nodes.list().length} nodes and ${pods.list().length} pods`)
    // The listed pods may still wait for the namespaces.
    selectors.whenKnown({}, () => loop.start((queued, span) => scheduler.scheduleOne(queued, span)))
  })
  return {
    async stop() {
      scheduler.stop()
      loop.stop()
      for (const watch of [nodes, pods, selectors, budgets, volumes, workloads]) watch.stop()
    },
  }
}
