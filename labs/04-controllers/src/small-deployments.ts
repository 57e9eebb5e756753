/**
 * A whole Deployment controller. It replaces the pods of a Deployment by those of a
 * new template, one at a time, so that no request need fail.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Context } from '#kit/contracts/component-context.ts'

/**
 * Keeps the ReplicaSets of each Deployment as they should be, until `context.signal`
 * aborts. The guide has the rules and the stages.
 *
 * @lab 4.20 Deployments and rolling updates
 */
export async function runDeployments(context: Context): Promise<void> {
  throw new NotImplemented(
    '4.20',
    'runDeployments',
    'Deployments and rolling updates',
    'labs/04-controllers/src/small-deployments.ts',
  )
}
