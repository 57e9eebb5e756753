/** Likely mistakes in the instructor's command or file, which concern the whole run. */
import { isFromMoodle, uploadOf } from '../intake/owners.ts'
import { keyOf } from '../intake/roster.ts'
import { type SetupCause, type SetupChange, tokenOf } from './change-questions.ts'
import { areRelated, type GradedRun, type History, includesAll, type WrittenAssignment } from './history.ts'

/** @param earlier the assignment that this run continues, if there is one */
export function findSetupChange(
  history: History,
  earlier: WrittenAssignment | undefined,
  run: GradedRun,
): SetupChange | undefined {
  const otherWorksheet = findOtherWorksheet(run)
  const causes = [
    ...otherWorksheet,
    ...(earlier
      ? [...findOldSteps(earlier, run), ...findLosses(earlier, run)]
      : findOldDownload(history.assignments, run)),
    ...findLostSteps(history, earlier, run).filter(({ kind }) => kind !== 'old worksheet' || !otherWorksheet.length),
  ]
  if (causes.length === 0) return undefined
  // The next run has the same worksheet, so that answer must last.
  const lastRun = causes.every(({ kind }) => kind === 'other worksheet') ? undefined : earlier?.setup?.run
  return { causes, file: run.setup.file, token: tokenOf('setup', [run.steps, lastRun, causes]) }
}

/** Moodle gives each student another id in each assignment. */
function findOtherWorksheet({ grades, cells, roster = [] }: GradedRun): SetupCause[] {
  const uploads = grades.filter((grade) => isFromMoodle(grade) && !grade.group && !grade.decidedAs)
  const isOther = [roster, cells.map(({ person }) => person)].some((people) => {
    const participants = people.filter(({ isParticipant }) => isParticipant)
    const names = new Set(participants.map(({ name }) => keyOf(name)))
    const ids = new Set(participants.map(({ id }) => id))
    const listed = uploads.filter(({ name }) => names.has(keyOf(name)))
    return listed.filter(({ entry }) => !ids.has(uploadOf(entry!)!)).length > listed.length / 2
  })
  return isOther ? [{ kind: 'other worksheet' }] : []
}

/** The gradebook's cells would lose the points of steps that they were filled from. */
function findLostSteps(history: History, earlier: WrittenAssignment | undefined, run: GradedRun): SetupCause[] {
  const { steps, cells, setup } = run
  const filled = cells.flatMap(({ key, person }) => {
    const written = history.cells.get(key)
    return written ? { ...written, isSameRow: person.isParticipant && person.submitted === written.submitted } : []
  })
  // A history of format 1 has no cells, and neither has a run without a gradebook.
  const isSamePlace =
    cells.length > 0
      ? earlier?.setup?.column === setup.column && cells.some(({ student }) => earlier?.grades.has(student))
      : run.hasTypedSteps && earlier?.setup?.file === setup.file
  const before = filled[0]?.steps ?? (isSamePlace && earlier ? earlier.steps : [])
  const lost = before.filter((step) => !steps.includes(step))
  if (lost.length === 0) return []
  if (includesAll(before, steps)) return [{ kind: 'fewer steps', steps: lost }]
  const isSameWorksheet = filled.filter(({ isSameRow }) => isSameRow).length > cells.length / 2
  return isSameWorksheet ? [{ kind: 'old worksheet', steps: before }] : []
}

/** The decisions and options that the earlier run had, and that the instructor has not deleted from their file. */
function findLosses({ steps, setup: before, grades }: WrittenAssignment, run: GradedRun): SetupCause[] {
  const now = run.setup
  if (!before) return []
  // Other steps with a file and a column of their own are the next assignment, even if they overlap.
  const isNarrowed = includesAll(steps, run.steps)
  const hasSameColumn = now.column !== undefined && now.column === before.column
  if (steps.length !== run.steps.length && !hasSameColumn && !(isNarrowed && now.file === undefined)) return []

  const isSameFile = now.file !== undefined && now.file === before.file
  const lines = isSameFile ? [] : before.lines.filter((line) => !now.lines.includes(line))
  const options = before.options.filter(({ flag, steps, isInFile }) => {
    // Many downloads have the ids themselves, and then the roster changes nothing.
    if (flag === '--roster' && [...grades.keys()].every((id) => run.uploads.has(id))) return false
    const kept = now.options.find((each) => each.flag === flag)?.steps ?? []
    const isEdited = isInFile && isSameFile
    return !isEdited && steps.some((step) => run.steps.includes(step) && !kept.includes(step))
  })
  const causes = options.map(({ flag }): SetupCause => ({ kind: 'lost option', flag }))
  return lines.length > 0 ? [...causes, { kind: 'lost decisions', file: before.file!, lines }] : causes
}

/** The same steps serve another section, a resit, or a copy of last week's file. One difference alone is a correction. */
function findOldSteps({ steps, setup: before, grades }: WrittenAssignment, run: GradedRun): SetupCause[] {
  const { file, column } = run.setup
  if (steps.length !== run.steps.length || !before) return []
  const hasOtherFile = Boolean(file && before.file && file !== before.file)
  const hasOtherColumn = Boolean(column && before.column && column !== before.column)
  const replaced = [...grades].filter(([id, { upload }]) => upload.timed !== run.uploads.get(id)?.timed)
  const hasOtherUploads = replaced.length > 0 && replaced.length >= grades.size / 2
  if ([hasOtherFile, hasOtherColumn, hasOtherUploads].filter(Boolean).length < 2) return []
  return [{ kind: 'old steps', file: before.file, column: before.column }]
}

/** Last week's download has no code for the new steps, but gives points for a step that both weeks share. */
function findOldDownload(all: readonly WrittenAssignment[], run: GradedRun): SetupCause[] {
  const rows = run.grades.flatMap(({ labs }) => labs.flatMap((lab) => lab.steps))
  const begun = run.steps.filter((id) => rows.some(({ step, status }) => step === id && status !== 'not begun'))
  const old = all.find(({ steps, grades }) => {
    const hasSameUploads =
      grades.size > 1 && [...grades].every(([id, { upload }]) => upload.timed === run.uploads.get(id)?.timed)
    return hasSameUploads && !areRelated(steps, run.steps) && includesAll(steps, begun)
  })
  return old ? [{ kind: 'old download', steps: old.steps }] : []
}
