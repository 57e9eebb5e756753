/**
 * Shared by the programs of the small scheduler, controllers, kubelet and proxy. Each takes the flags of its big one,
 * and uses a few.
 */
import { setMaxListeners } from 'node:events'
import { createApiClient } from '#kit/client/api-client.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { logStack } from '#kit/contracts/component-end.ts'
import { createLog, type Log } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { connectionOf } from './api-server-connection.ts'
import { type FlagTable, parseFlags } from './program.ts'

/** As `parseFlags`, but other flags are no error. The log names them, unless another part of the process reads them. */
export function parseSmallFlags<const Table extends FlagTable>(
  argv: readonly string[],
  name: string,
  description: string,
  table: Table,
  areOthersRead = false,
) {
  const known = ['help', ...Object.keys(table).map((usage) => usage.split(' ')[0])]
  const ignored: string[] = []
  let isKnown = true
  const kept = argv.filter((arg) => {
    const flag = /^--([^=]+)/.exec(arg)?.[1]
    if (flag) isKnown = known.includes(flag)
    if (flag && !isKnown) ignored.push(`--${flag}`)
    return isKnown
  })
  if (ignored.length > 0 && !areOthersRead)
    createLog(name).info(`these flags have no effect here: ${ignored.join(' ')}`)
  return parseFlags(kept, name, description, table)
}

/**
 * From now on, an error that nothing catches ends the process. The supervisor starts it again, and counts that.
 * Returns a function that ends the process in the same way.
 */
export function endAtAnyError(log: Log): (error: unknown) => never {
  const end = (error: unknown) => {
    log.error('has ended', error)
    logStack(log, error)
    process.exit(1)
  }
  process.prependListener('uncaughtException', end)
  process.prependListener('unhandledRejection', end)
  return end
}

/** If `run` throws before it is told to stop, the process ends. `run` calls its component through `runComponent`. */
export async function startSmall(
  name: string,
  kubeconfig: string,
  run: (context: Context) => Promise<void>,
): Promise<RunningComponent> {
  const client = createApiClient(connectionOf(kubeconfig), name)
  const log = createLog(name)
  const stopping = new AbortController()
  setMaxListeners(0, stopping.signal)
  const end = endAtAnyError(log)
  const running = async () => run({ client, clock: systemClock, log, signal: stopping.signal })
  running().catch((error: unknown) => {
    if (!stopping.signal.aborted) end(error)
  })
  return {
    async stop() {
      stopping.abort()
      client.close()
    },
  }
}
