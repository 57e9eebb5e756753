/**
 * What a page's cluster is before the reader's first move. The playground has a plain one. Another page, such as an
 * incident, names a module in `ClusterToRun.scenario`, which exports `createScenario`. It runs in the Worker.
 */
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Command } from '#simulation/terminal/terminal.ts'

/** @param tell sends plain data to `onNews` of the page's screen */
export type CreateScenario<Input> = (input: Input, tell: (news: unknown) => void) => PageScenario

export interface PageScenario {
  /** Called for each start, and for each replay. The same seed must give the same cluster. */
  create(seed: number): Promise<SimulatedCluster>
  /** Its moves are in the timeline, but they are not the reader's: a moment has only the later ones. */
  setUp?(cluster: SimulatedCluster): Promise<void>
  /** Whether its cluster has the images of `kit/course/registry.ts`, and no others. */
  readonly hasRegistry?: boolean | undefined
  /** In which the terminal's kubectl begins. */
  readonly namespace?: string
  /** More files for the terminal, by path. */
  readonly files?: Readonly<Record<string, string>>
  /** More programs for the terminal, by names such as "npm run incident". */
  commands?(cluster: SimulatedCluster): Readonly<Record<string, Command>>
  /** Answers the request `{ do: 'scenario', request }` of the page. */
  answer?(request: unknown, cluster: SimulatedCluster): unknown
  /** While it is true, the page shows only what kubectl would show, and the reader's own writes. */
  isSecret?(): boolean
}
