/**
 * What saves and hand-ins need that were played under earlier rules.
 *
 * Their moves name pods, and a generated name depends on the order and the time of all requests before it. So these
 * games run components that behave as they did then. `extras/incidents/tests/incident-games.test.ts` replays such games.
 */
import { startAutoscalerController } from '#controllers/given/autoscaler/controller.ts'
import {
  type AutoscalerDecision,
  type AutoscalerWorld,
  reconcileAutoscaler,
} from '#controllers/given/autoscaler/reconcile.ts'
import { startControllerManager } from '#controllers/given/controller-manager.ts'
import { startCronJobController } from '#controllers/given/cron-job/controller.ts'
import { type CronJobWorld, reconcileCronJob, SCHEDULED } from '#controllers/given/cron-job/reconcile.ts'
import { startTaintEvictionController } from '#controllers/given/nodes/controllers.ts'
import type { Starters } from '#controllers/given/run-controllers.ts'
import { evictionTimeMs } from '#controllers/nodes/eviction.ts'
import type { Pod, Taint } from '#kit/api/objects.ts'
import type { Decision } from '#kit/contracts/controllers.ts'
import { startKubelet } from '#kubelet/given/kubelet.ts'
import type { ClusterOptions } from '#simulation/parts.ts'
import { controllerManagerOptions, kubeletOptions } from '#simulation/programs.ts'
import type { Incident } from './incident.ts'

const EARLIER_CONTROLLERS: Starters = {
  tainteviction: (context) => startTaintEvictionController(context, evictionTimeFromTimeAdded),
  cronjob: (context) => startCronJobController(context, reconcileWithoutManualJobs),
  horizontalpodautoscaler: (context) => startAutoscalerController(context, reconcileWithOneDirection),
}

/** The options for the cluster of a game with the rules 1 or 2. */
export function earlierCluster({ kind }: Incident): ClusterOptions {
  return {
    spreadsByDefault: kind === 'ticket',
    components: {
      kubelet: (context) => startKubelet({ ...kubeletOptions(context), isLegacy: true }),
      'kube-controller-manager': (context) =>
        startControllerManager({ ...controllerManagerOptions(context), replacements: EARLIER_CONTROLLERS }),
    },
  }
}

/** A toleration counted from the `timeAdded` of its taint. */
function evictionTimeFromTimeAdded(pod: Pod, taints: readonly Taint[], seenMs: number): number | undefined {
  const addedMs = ({ timeAdded }: Taint) => (timeAdded ? Date.parse(timeAdded) : seenMs)
  const times = taints.flatMap((taint) => evictionTimeMs(pod, [taint], addedMs(taint)) ?? [])
  return times.length === 0 ? undefined : Math.min(...times)
}

/** A CronJob ignored the Jobs from `kubectl create job --from`. */
function reconcileWithoutManualJobs(world: CronJobWorld): Decision {
  return reconcileCronJob({ ...world, jobs: world.jobs.filter(({ metadata }) => metadata.annotations?.[SCHEDULED]) })
}

/** The policies of an autoscaler counted only the earlier changes in the direction in which it wanted to go. */
function reconcileWithOneDirection(world: AutoscalerWorld): AutoscalerDecision {
  const direction = reconcileAutoscaler({ ...world, events: [] }).event?.change ?? 0
  return reconcileAutoscaler({ ...world, events: world.events.filter(({ change }) => change * direction > 0) })
}
