/** The parts of every controller: informers to read, an executor to write, a clock and a log. Given. */

import { resources } from '#kit/api/resources.ts'
import { createEventRecorder } from '#kit/client/event-recorder.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Action, Decision } from '#kit/contracts/controllers.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { type ControlLoop, createReconcileLoop } from './control-loop.ts'
import { createExecutor, type Executor, type ResourceOf } from './executor.ts'
import type { Informer } from './informer.ts'
import type { Informers } from './informers.ts'

export interface ControllerContext {
  readonly client: ApiClient
  readonly informers: Informers
  readonly clock: Clock
  readonly log: Log
}

export type Controller = RunningComponent

export interface ControllerParts {
  readonly loop: ControlLoop
  readonly executor: Executor
}

/**
 * Creates the loop and the executor of one controller. The loop starts when the caches that it needs are complete;
 * otherwise the controller would create objects that exist already.
 *
 * @param component the name in its Events: "replicaset-controller"
 * @param reconcile returns the actions to carry out, if there are any
 * @param resourceOf finds the resource for a name in an action; only needed for custom kinds
 */
export function createController(
  context: ControllerContext,
  component: string,
  needs: readonly Pick<Informer<unknown>, 'synced'>[],
  reconcile: (key: string, executor: Executor) => Promise<Decision | readonly Action[] | undefined>,
  resourceOf: ResourceOf = (name) => resources[name],
): ControllerParts & Controller {
  const { client, clock, log } = context
  const events = createEventRecorder({ client, clock, log, component })
  const executor = createExecutor(client, events, resourceOf)
  const loop = createReconcileLoop({
    name: component.replace(/-controller$/, ''),
    clock,
    log,
    async reconcile(key) {
      const decided = (await reconcile(key, executor)) ?? []
      const { actions, requeueAfterMs }: Decision = 'actions' in decided ? decided : { actions: decided }
      await executor.perform(actions)
      return requeueAfterMs
    },
  })
  void Promise.all(needs.map((informer) => informer.synced)).then(() => loop.start())
  return {
    loop,
    executor,
    async stop() {
      await loop.stop()
      await events.flush()
    },
  }
}
