/** Likely mistakes in the instructor's command or file, which show only in comparison with earlier runs. */
import { type SetupCause, type SetupChange, tokenOf } from './change-questions.ts'
import { areRelated, type GradedRun, includesAll, type WrittenAssignment } from './history.ts'

/** @param earlier the assignment that this run continues, if there is one */
export function findSetupChange(
  all: readonly WrittenAssignment[],
  earlier: WrittenAssignment | undefined,
  run: GradedRun,
): SetupChange | undefined {
  const causes = earlier ? [...findOldSteps(earlier, run), ...findLosses(earlier, run)] : findOldDownload(all, run)
  if (causes.length === 0) return undefined
  return { causes, token: tokenOf('setup', [run.steps, earlier?.setup?.run, causes]) }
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

/** A copy of last week's file has a new column, but still the old steps. */
function findOldSteps({ steps, setup: before }: WrittenAssignment, run: GradedRun): SetupCause[] {
  const { file, column } = run.setup
  if (steps.length !== run.steps.length || !before?.file || !before.column || !file || !column) return []
  return file !== before.file && column !== before.column ? [{ kind: 'old steps', column: before.column }] : []
}

/** Last week's download gives points for a step that both weeks share, so no student's grade raises a question. */
function findOldDownload(all: readonly WrittenAssignment[], run: GradedRun): SetupCause[] {
  const rows = run.grades.flatMap(({ labs }) => labs.flatMap((lab) => lab.steps))
  const begun = run.steps.filter((id) => rows.some(({ step, status }) => step === id && status !== 'not begun'))
  const old = all.find(({ steps, grades }) => {
    const hasSameUploads =
      grades.size > 1 && [...grades].every(([id, { upload }]) => upload.timed === run.uploads.get(id)?.timed)
    return hasSameUploads && !areRelated(steps, run.steps) && includesAll(steps, begun)
  })
  return old && begun.length > 0 ? [{ kind: 'old download', steps: old.steps }] : []
}
