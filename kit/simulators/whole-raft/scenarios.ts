/** The scenarios of step 1.15, in five stages. The rules of `referee.ts` hold in all of them. */
import type { RaftScenario } from '../raft/scenario.ts'
import { COMMITS } from './stages/commits.ts'
import { EARLIER_RULES } from './stages/earlier-rules.ts'
import { ELECTIONS, ELECTIONS_UNDER_FAULTS } from './stages/elections.ts'
import { READS } from './stages/reads.ts'
import { REPLICATION, REPLICATION_UNDER_FAULTS } from './stages/replication.ts'
import { RESTARTS } from './stages/restarts.ts'
import { SNAPSHOTS, SNAPSHOTS_UNDER_FAULTS } from './stages/snapshots.ts'
import type { Story } from './stages/story.ts'
import { STRAY_MESSAGES } from './stages/stray-messages.ts'

export interface WholeRaftScenario extends RaftScenario, Pick<Story, 'hint' | 'maxEntries'> {
  /** From 1 to 5. */
  readonly stageNumber: number
}

const STAGES: Readonly<Record<string, readonly Story[]>> = {
  elections: [...ELECTIONS, ...STRAY_MESSAGES, ELECTIONS_UNDER_FAULTS],
  'replication and commit': [...REPLICATION, ...COMMITS, REPLICATION_UNDER_FAULTS],
  'crashes and restarts': RESTARTS,
  'linearizable reads': READS,
  snapshots: [...SNAPSHOTS, ...EARLIER_RULES, SNAPSHOTS_UNDER_FAULTS],
}

export const wholeRaftScenarios: readonly WholeRaftScenario[] = Object.values(STAGES).flatMap((stories, place) =>
  stories.map((story) => ({ ...story, step: '1.15', stageNumber: place + 1 })),
)

/** "Stage 2 of 5, replication and commit" */
export function stageOf({ stageNumber }: WholeRaftScenario): string {
  const names = Object.keys(STAGES)
  return `Stage ${stageNumber} of ${names.length}, ${names[stageNumber - 1]}`
}
