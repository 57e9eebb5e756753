/** A renamed file is a missing one: nothing imports it. The learner's points are not guessed, but the message names both. */
import type { Lab } from '#course/catalog.ts'
import { exportsOf } from '../shared/exports-of.ts'
import type { LabGrade, StepGrade } from '../shared/results.ts'

const KEEP_NAMES = 'files must keep their names.'
/** How `rpc/bundle-submission.ts` and esbuild report the import of a file that is not in the sandbox. */
const FAILED_IMPORT = /(?:Could not resolve "|a submission cannot import )([.#][^"\n]{0,100})/

type Files = ReadonlyMap<string, string>

/** Says so with each step that lost its points to a missing file. */
export function explainMissingFiles(
  grade: LabGrade,
  lab: Pick<Lab, 'steps'>,
  stubs: Files,
  submitted: Files,
): LabGrade {
  const steps = grade.steps.map((step) => {
    const files = lab.steps.find(({ id }) => id === step.step)?.files ?? []
    const missing = files.filter((path) => stubs.has(path) && !submitted.has(path))
    const messages = missing.flatMap((path) => {
      const likely = findRenamed(stubs.get(path)!, stubs, submitted)
      return likely ? [`${path} is missing. ${likely} seems to be it: ${KEEP_NAMES}`] : []
    })
    if (step.points > 0 || messages.length === 0) return step
    const detail = messages.join('\n')
    return { ...step, detail, report: [detail, step.report].filter((text) => text !== '').join('\n\n') }
  })
  return { ...grade, steps }
}

/** True for a step that got such a message. */
export function hasRenamedFile({ points, detail }: StepGrade): boolean {
  return points === 0 && detail.endsWith(KEEP_NAMES)
}

/** The import of a helper file that was not handed in, or lies outside `src`, if the step has failed because of it. */
export function missingImportOf({ detail }: StepGrade): string | undefined {
  return FAILED_IMPORT.exec(detail)?.[1]
}

/** Among the files that the lab does not know, the one that exports the most of what the stub does. */
function findRenamed(stub: string, stubs: Files, submitted: Files): string | undefined {
  const wanted = exportsOf(stub)
  const candidates = [...submitted]
    .filter(([path]) => !stubs.has(path))
    .map(([path, text]) => ({ path, shared: exportsOf(text).filter((name) => wanted.includes(name)).length }))
    .sort((a, b) => b.shared - a.shared)
  return candidates[0] && candidates[0].shared > 0 ? candidates[0].path : undefined
}
