/**
 * What saves and hand-ins need that were played under earlier rules.
 *
 * Their moves name pods, and a generated name depends on the order and the time of all requests before it. So these
 * games run components that behave as they did then. `tests/released/incident-games.test.ts` replays such games.
 */
import { startKubelet } from '#kubelet/given/kubelet.ts'
import type { ClusterOptions } from '#simulation/parts.ts'
import { kubeletOptions } from '#simulation/programs.ts'
import type { Incident } from './incident.ts'

/** The options for the cluster of a game with the rules 1 or 2. */
export function earlierCluster({ kind }: Incident): ClusterOptions {
  return {
    spreadsByDefault: kind === 'ticket',
    components: { kubelet: (context) => startKubelet({ ...kubeletOptions(context), isLegacy: true }) },
  }
}
