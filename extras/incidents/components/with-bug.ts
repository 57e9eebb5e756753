/**
 * What the scenarios of all incidents of components share: the end of the report, the form of the hints, and a repair
 * that is code.
 */
import type { Explanation, IncidentScenario } from '../incident.ts'
import type { CODE_FOLDERS } from './bug.ts'

export interface BugStory
  extends Pick<
    IncidentScenario,
    'namespace' | 'report' | 'cluster' | 'routes' | 'files' | 'commands' | 'setUp' | 'check'
  > {
  readonly component: keyof typeof CODE_FOLDERS
  /** In `authoring/mutants`: its step and its name, such as "3.4/advice-forbids". */
  readonly mutant: string
  /** The function that the mutant changes, and its file in the component's folder. */
  readonly place: readonly [name: string, file: string]
  /** Where to look, and what to ask. The third hint is made of `place` and `mistake`. */
  readonly hints: readonly [string, string]
  /** What the function does wrong, in a sentence. */
  readonly mistake: string
  /** How that leads to the symptom. */
  readonly effect: string
  readonly path: Explanation['path']
  readonly prevention: string
}

const TASK =
  'The manifests are right. One of the six components has a bug: find the component, then the function, and fix ' +
  'it in a copy of its code. The check starts this scenario again with your copy, so changes with kubectl do not ' +
  'count. The component must still do all that it did before, and the function must pass the tests of its step.'

/** `setUp` runs with the bug and with any repair of it, so it must demand nothing that the bug prevents. */
export function withBug(story: BugStory): IncidentScenario {
  const { component, place, hints, mistake, effect, path, prevention, ...scenario } = story
  const where = `The bug is in ${component}, in \`${place[0]}\` of \`${place[1]}\`.`
  return {
    ...scenario,
    report: `${story.report}\n\n${TASK}`,
    hints: [...hints, `${where} ${mistake}`],
    debrief: { cause: `${where} ${mistake} ${effect}`, path, prevention, step: story.mutant.split('/')[0]! },
    repairs: {},
    wrongRepairs: {},
  }
}
