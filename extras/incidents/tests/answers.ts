/** For a search for answers: the incidents' causes and repairs, and games that somebody has played. */
import { join } from 'node:path'
import { readFiles } from '#kit/system/file-tree.ts'
import { type Answers, answersOfLabs } from '#tests/testing/answer-search.ts'
import { INCIDENTS } from '../list.ts'
import { scenarioOf, seedFor } from '../start.ts'

/** A hand-in, a saved game and a link to a moment all have moves. */
const MOVES = '"moves":[{'
/** `cli/incident.ts` is the command. */
const WITH_CAUSES = /(?<!^cli)\/incident\.ts$/

export function answersOfIncidents(root: string): Answers {
  const files = [...readFiles(join(root, 'extras/incidents'))].filter(([path]) => WITH_CAUSES.test(path))
  return {
    texts: files.map(([, text]) => text),
    passages: [MOVES, ...repairs()],
    given: answersOfLabs(root).given ?? [],
  }
}

/** The scripts for one seed of each cause. */
function repairs(): string[] {
  const scenarios = INCIDENTS.flatMap((incident) =>
    incident.causes.map((cause) => scenarioOf(incident, seedFor(incident, cause)).scenario),
  )
  return scenarios.flatMap((scenario) => Object.values(scenario.repairs))
}
