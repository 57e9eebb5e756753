/**
 * The guide of step 3.13 does not require a reason why a pod waits, but it allows one.
 *
 * @module-tag slow
 */
import { describe } from 'vitest'
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf } from '../../labs/03-scheduler/tests/small-scenes.ts'
import { runScheduler } from './other-scheduler.ts'

describe('a scheduler that says why a pod waits', () => testScenes(stagesOf(runWithReasons)))

async function runWithReasons(context: Context): Promise<void> {
  const { client, clock, log, signal } = context
  function explain(pod: Stored<Pod>): void {
    if (signal.aborted || pod.spec?.nodeName || pod.spec?.schedulerName !== 'default-scheduler') return
    const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }]
    const explained = { ...pod, status: { ...pod.status, conditions } }
    // If the pod has got a node by then, the API server refuses this old version.
    const write = () => client.update(resources.pods, explained, 'status').catch((error) => log.error('failed', error))
    clock.setTimer(1_000, () => void write())
  }
  await runScheduler(context)
  startListWatch<Pod>({
    client,
    clock,
    resource: resources.pods,
    handlers: { added: explain, updated() {}, deleted() {} },
  })
}
