/**
 * All that `--incident` changes in a run of the checker. It is loaded only then, because it brings the whole simulation
 * with it.
 */

import { UsageError, wholeNumber } from '#terminal/usage-error.ts'
import type { HandInAssignment, HandInOptions } from '../../../checker/add-ons/hand-ins.ts'
import { needsCode, WHY_NO_CODE } from '../components/bug.ts'
import { hasBugs } from '../components/read-bug.ts'
import { INCIDENTS } from '../list.ts'
import { chooseHandIns } from './choose-hand-ins.ts'
import { HAND_IN_SEARCH } from './find-hand-ins.ts'
import { labOfIncidents } from './incident-steps.ts'
import { judgingOfIncidents } from './judge-incidents.ts'
import { tableOfIncidents, writeIncidentReports } from './reports.ts'

const REPLAY_SECONDS = 300

export function assignHandIns({ root, words, ownSeeds }: HandInOptions): HandInAssignment {
  const numbers = words
    .flatMap((word) => word.split(','))
    .map((word) => wholeNumber('--incident', word.trim(), 1, INCIDENTS.length))
  if (numbers.some((number) => needsCode(INCIDENTS[number - 1]!)) && !hasBugs(root)) {
    throw new UsageError(`An incident of a component cannot be graded here. ${WHY_NO_CODE}`)
  }
  const lab = labOfIncidents(INCIDENTS, new Set(numbers))
  return {
    lab,
    seconds: REPLAY_SECONDS,
    search: HAND_IN_SEARCH,
    judging: judgingOfIncidents(root),
    choose: (all, roster = []) => chooseHandIns(all, { lab, roster, ownSeeds }),
    table: (rows, answering, roster = []) => tableOfIncidents(rows, lab, roster, answering),
    write: (out, rows, roster = []) => writeIncidentReports(out, rows, lab, roster),
  }
}
