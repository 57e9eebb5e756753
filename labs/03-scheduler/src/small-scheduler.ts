/**
 * A whole scheduler. It chooses a node for each pod that has none, but it starts
 * nothing itself.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Context } from '#kit/contracts/component-context.ts'

/**
 * Binds each waiting pod to a node where it fits, until `context.signal` aborts. The
 * guide has the rules and the stages.
 *
 * @lab 3.13 List and watch, choose a node, bind
 */
export async function runScheduler(context: Context): Promise<void> {
  throw new NotImplemented(
    '3.13',
    'runScheduler',
    'List and watch, choose a node, bind',
    'labs/03-scheduler/src/small-scheduler.ts',
  )
}
