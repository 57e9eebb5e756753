/**
 * Shared by both controller managers: one set of informers, the controllers that use it, and optionally leader
 * election. Given.
 *
 * Guarantee: if a controller cannot start, for example because a part of it is not written yet, the log names it and
 * the others run.
 */
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, systemClock, type Timer } from '#kit/contracts/clock.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import type { Controller, ControllerContext } from './framework/controller.ts'
import { createInformers } from './framework/informers.ts'
import { runAsLeader } from './leader-election/elector.ts'

export interface CommonOptions {
  readonly client: ApiClient
  readonly log: Log
  readonly clock?: Clock
  /** Start the controllers only when this process is the leader. Default false: there is only one process. */
  readonly leaderElect?: boolean
  /** The name of this candidate for the Lease. */
  readonly identity?: string | undefined
  /** The client of one controller, if each has an identity of its own. Informers use `client`. */
  readonly clientOf?: ((controller: string) => ApiClient) | undefined
  /** The names of controllers that do not start. */
  readonly disabled?: readonly string[] | undefined
}

/** Controller name, as in the log → how to start it. */
export type Starters = Readonly<Record<string, (context: ControllerContext) => Controller>>

/** @param component names the Lease in kube-system, and the process */
export function runControllers(component: string, starters: Starters, options: CommonOptions): RunningComponent {
  const { client, clientOf = () => client, log, clock = systemClock } = options
  if (!options.leaderElect) return start()
  return runAsLeader({ component, client, log, clock, identity: options.identity, lead: start })

  function start(): RunningComponent {
    const informers = createInformers({ client, clock, log, skipsFreezing: true })
    const controllers = Object.entries(starters).flatMap(([name, startController]) => {
      if (options.disabled?.includes(name)) return []
      try {
        return [startController({ client: clientOf(name), informers, clock, log })]
      } catch (error) {
        log.error(`${name} controller does not run`, error)
        return []
      }
    })
    // A process whose informers are not written yet has nothing to wait for, and would end.
    let alive: Timer
    const stayAlive = () => {
      alive = clock.setTimer(3_600_000, stayAlive)
    }
    stayAlive()
    return {
      async stop() {
        alive.cancel()
        informers.stop()
        await Promise.all(controllers.map((controller) => controller.stop()))
      },
    }
  }
}
