/**
 * A score plugin with an idea of your own: the cheapest node, the one with the greenest power, the one whose fans are the least
 * noisy. The registry has it under the name `OwnPlugin`. It runs only if a profile enables it.
 *
 * Source: Kubernetes documentation "Scheduling Framework"; examples are in the repository kubernetes-sigs/scheduler-plugins.
 */
import type { Node, Pod } from '#kit/api/objects.ts'
import type { NodeInfo } from '#kit/contracts/scheduling.ts'
import { createNodeInfo } from '#scheduler/given/node-info.ts'
import { normalizeScores } from './scores/normalize.ts'

/** A pod, and two nodes of which your plugin prefers the first one. */
export interface Example {
  readonly pod: Pod
  readonly better: NodeInfo
  readonly worse: NodeInfo
}

/**
 * One score for each of the nodes, in the same order: a whole number from 0 to 100, and the best node gets the highest. What
 * makes a node good is up to you. Labels are the usual place for what Kubernetes does not know about a node.
 *
 * Some nodes do not have your label, or have nonsense in it. They need a score, too.
 *
 * @lab 3.12 Score nodes by your own idea
 */
export function ownScores(_pod: Pod, feasible: readonly NodeInfo[]): readonly number[] {
  return normalizeScores(feasible.map(gramsOfCarbon), true)
}

/**
 * An example that shows your idea. The tests give it to your plugin. `createNodeInfo` makes a NodeInfo of a node and its pods.
 *
 * @lab 3.12 Give an example
 */
export function ownExample(): Example {
  const node = (name: string, grams: string): Node => ({ metadata: { name, labels: { [CARBON_LABEL]: grams } } })
  return {
    pod: { metadata: { name: 'web', namespace: 'default' } },
    better: createNodeInfo(node('beside-the-dam', '20')),
    worse: createNodeInfo(node('beside-the-mine', '700')),
  }
}

/**
 * How many grams of carbon dioxide the power of the node causes per kilowatt-hour.
 *
 * @solution-only
 */
const CARBON_LABEL = 'example.com/grams-of-carbon-per-kwh'

/**
 * A node without a valid label gets an average value.
 *
 * @solution-only
 */
function gramsOfCarbon({ node }: NodeInfo): number {
  const text = node.metadata?.labels?.[CARBON_LABEL] ?? ''
  return /^\d+$/.test(text) ? Number(text) : 450
}
