/**
 * A whole kubelet. It registers its node, makes the containers of its machine match
 * the pods that are bound to the node, and reports what runs.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import type { Machine } from '#kubelet/given/small/machine.ts'

/**
 * Runs the pods of the node `machine.name`, and reports on them and on the node, until
 * `context.signal` aborts. The guide has the rules and the stages.
 *
 * @lab 5.15 Register the node, run its pods, report their status
 */
export async function runKubelet(context: Context, machine: Machine): Promise<void> {
  throw new NotImplemented(
    '5.15',
    'runKubelet',
    'Register the node, run its pods, report their status',
    'labs/05-kubelet/src/small-kubelet.ts',
  )
}
