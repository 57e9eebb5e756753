/** Which of the learner's small components are finished. Their tests decide, and not the record of lessons. */
import { readCatalog, type Step, shortPath } from '#course/catalog.ts'
import { isNotBegun, judgeStep } from '#course/runner/outcomes/outcome.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { createLabRunner } from '#course/runner/testing/run-labs.ts'

export interface OwnComponent {
  readonly step: Step
  readonly lab: number
  /** The learner's file, from the root. */
  readonly file: string
  readonly state: 'finished' | 'not finished' | 'not begun'
}

export async function judgeOwnComponents(root: string): Promise<OwnComponent[]> {
  const labs = readCatalog(root)
  const encores = labs.flatMap((lab) => lab.steps.filter(({ encore }) => encore))
  const steps = [...shortPath(labs), ...encores].filter(({ files }) => files[0]!.startsWith('small-'))
  const labOf = (step: Step) => labs.find((lab) => lab.steps.includes(step))!
  const partsOf = (step: Step) => readParts(root, labOf(step), step)
  const begun = steps.filter((step) => !isNotBegun(partsOf(step)))
  const finished = new Set<Step>()
  if (begun.length > 0) {
    console.log(`Testing your components: ${begun.map(({ id }) => id).join(', ')} …`)
    const runner = await createLabRunner(
      begun.map((step) => ({ lab: labOf(step), steps: [step] })),
      { root },
    )
    await runner.run({
      stepEnded(run) {
        if (judgeStep(run, partsOf).status === 'passed') finished.add(run.step)
      },
      errorEscaped: ({ step }) => void finished.delete(step),
    })
    await runner.close()
  }
  return steps.map((step) => {
    const { name, number } = labOf(step)
    const open = begun.includes(step) ? 'not finished' : 'not begun'
    return {
      step,
      lab: number,
      file: `labs/${name}/src/${step.files[0]}`,
      state: finished.has(step) ? 'finished' : open,
    }
  })
}
