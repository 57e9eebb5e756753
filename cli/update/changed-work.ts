/** The steps that ask for something new in the new version, and in which the learner has work. */
import { parseLab } from '#course/catalog.ts'
import { describeChange, hasWorkIn } from '#course/changed-steps.ts'
import type { Files } from '#course/migrate/migrate-lab.ts'

/** One version of a lab: its `lab.yaml`, and the files in its `src`. */
interface LabVersion {
  readonly yaml: string
  readonly files: Files
}

/** Returns a sentence for each change. */
export function describeChangedWork(lab: string, mine: LabVersion, released: Files, nextYaml: string): string[] {
  const known = new Set(changesIn(lab, mine.yaml).map(({ sentence }) => sentence))
  return changesIn(lab, nextYaml)
    .filter(({ sentence }) => !known.has(sentence))
    .filter(({ step }) => step.files.some((path) => hasWorkIn(step.id, mine.files.get(path), released.get(path))))
    .map(({ sentence }) => sentence)
}

function changesIn(lab: string, yaml: string) {
  try {
    const { steps } = parseLab(lab, yaml)
    return steps.flatMap((step) =>
      (step.changes ?? []).map((change) => ({ step, sentence: describeChange(step, change) })),
    )
  } catch {
    // The file of an old version has another form, and names no changes.
    return []
  }
}
