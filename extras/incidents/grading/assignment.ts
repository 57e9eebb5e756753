/**
 * All that `--incident` changes in a run of the checker. It is loaded only then, because it brings the whole simulation
 * with it.
 */

import { UsageError, wholeNumber } from '#terminal/usage-error.ts'
import type { Delivery } from '../../../checker/intake/deliveries.ts'
import type { Roster } from '../../../checker/intake/roster.ts'
import type { Answering } from '../../../checker/report/answers.ts'
import type { ClassRow } from '../../../checker/report/class-page.ts'
import { labOfIncidents } from '../../../checker/shared/incident-steps.ts'
import { needsCode, WHY_NO_CODE } from '../components/bug.ts'
import { hasBugs } from '../components/read-bug.ts'
import { INCIDENTS } from '../list.ts'
import { chooseHandIns } from './choose-hand-ins.ts'
import type { Grader } from './grade-hand-in.ts'
import { judgingOfIncidents } from './judge-incidents.ts'
import { tableOfIncidents, writeIncidentReports } from './reports.ts'

/**
 * @param words of `--incident`, such as `3,7`
 * @param standIn for tests, which need no replay
 */
export function assignIncidents(root: string, words: readonly string[], ownSeeds: boolean, standIn?: Grader) {
  const numbers = words
    .flatMap((word) => word.split(','))
    .map((word) => wholeNumber('--incident', word.trim(), 1, INCIDENTS.length))
  if (numbers.some((number) => needsCode(INCIDENTS[number - 1]!)) && !hasBugs(root)) {
    throw new UsageError(`An incident of a component cannot be graded here. ${WHY_NO_CODE}`)
  }
  const lab = labOfIncidents(INCIDENTS, new Set(numbers))
  return {
    lab,
    judging: judgingOfIncidents(root, standIn),
    choose: (all: readonly Delivery[], roster: Roster = []) => chooseHandIns(all, { lab, roster, ownSeeds }),
    table: (rows: readonly ClassRow[], answering: Answering, roster: Roster = []) =>
      tableOfIncidents(rows, lab, roster, answering),
    write: (out: string, rows: readonly ClassRow[], roster: Roster = []) =>
      writeIncidentReports(out, rows, lab, roster),
  }
}
