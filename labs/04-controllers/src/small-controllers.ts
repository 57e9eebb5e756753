/**
 * A whole controller manager. A ReplicaSet gets its pods, a Service gets its
 * EndpointSlice, objects whose owner is gone are deleted, and so are the pods of a dead
 * node.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Context } from '#kit/contracts/component-context.ts'

/**
 * Keeps the pods of ReplicaSets and the EndpointSlices of Services as they should be,
 * and deletes the pods of dead nodes, until `context.signal` aborts. The guide has the
 * rules and the stages.
 *
 * @lab 4.18 ReplicaSets, EndpointSlices, and the pods of dead nodes
 */
export async function runControllers(context: Context): Promise<void> {
  throw new NotImplemented(
    '4.18',
    'runControllers',
    'ReplicaSets, EndpointSlices, and the pods of dead nodes',
    'labs/04-controllers/src/small-controllers.ts',
  )
}
