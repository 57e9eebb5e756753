/**
 * Creates the server's own objects (seed.ts) and roles (ensure.ts): when the server starts, and then every ten seconds,
 * because somebody may have deleted them.
 *
 * Guarantee: no failure here stops the server, not even a part that is not written yet. Failures are logged, and tried
 * again with growing delays.
 *
 * Source: kubernetes `pkg/controlplane/instance.go` (PostStartHooks).
 */
import type { Timer } from '#kit/contracts/clock.ts'
import { describeError, type Log, logIfBug } from '#kit/contracts/log.ts'
import type { ApiContext } from '../verbs/context.ts'
import { bootstrapRoles, reconcileRoles } from './ensure.ts'
import { type BootstrapOptions, bootstrap, createSeedObjects, repairAddresses, type SeedOptions } from './seed.ts'

/** As often as upstream. */
const PERIOD_MS = 10_000
const FIRST_RETRY_MS = 100

export interface PostStartHookOptions {
  readonly context: ApiContext
  readonly cluster: BootstrapOptions
  readonly seed: SeedOptions
  readonly log: Log
}

export interface PostStartHooks {
  /** Never rejects: a server whose cluster could not be prepared serves all the same. */
  readonly firstRound: Promise<void>
  /** Starts no further work. Resolves when the running work has ended. */
  stop(): Promise<void>
}

export function startPostStartHooks({ context, cluster, seed, log }: PostStartHookOptions): PostStartHooks {
  let timer: Timer | undefined
  let stopped = false
  let isStart = true
  let retryMs = FIRST_RETRY_MS
  let seeding = Promise.resolve()

  async function keepUp(): Promise<void> {
    const done = await prepareCluster(context, cluster, isStart, log)
    isStart &&= !done
    retryMs = done ? FIRST_RETRY_MS : Math.min(retryMs * 2, PERIOD_MS)
    if (stopped) return
    // The first round does not wait for these.
    if (done) seeding = seedCluster(context, seed, log)
    timer = context.clock.setTimer(done ? PERIOD_MS : retryMs, () => {
      round = keepUp()
    })
  }

  const firstRound = repairStored(context, log).then(keepUp)
  let round = firstRound
  return {
    firstRound,
    async stop() {
      stopped = true
      timer?.cancel()
      await round
      await seeding
    },
  }
}

/** Before the first Service is created, so that the ranges are right by then. */
async function repairStored(context: ApiContext, log: Log): Promise<void> {
  try {
    await context.caches.synced()
    await repairAddresses(context)
  } catch (error) {
    log.error('reading what is stored', error)
  }
}

/** @returns whether all of it is there now */
async function prepareCluster(context: ApiContext, options: BootstrapOptions, isStart: boolean, log: Log) {
  try {
    await bootstrap(context, options)
    await bootstrapRoles(context)
    if (isStart) await reconcileRoles(context)
    return true
  } catch (error) {
    log.error('preparing the cluster', error)
    return false
  }
}

async function seedCluster(context: ApiContext, options: SeedOptions, log: Log): Promise<void> {
  try {
    await createSeedObjects(context, options)
  } catch (error) {
    logIfBug(log, 'creating seed objects', error)
    log.warn(`creating seed objects: ${describeError(error)}`)
  }
}
