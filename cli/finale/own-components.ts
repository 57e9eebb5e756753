/** Which of the learner's small components are finished, and their whole Raft. Their tests decide, and not the record of lessons. */
import { readCatalog, type Step, shortPath } from '#course/catalog.ts'
import { couldNotBeTested, isNotBegun, judgeStep } from '#course/runner/outcomes/outcome.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { knownVerdicts } from '#course/runner/session/known-verdicts.ts'
import { createLabRunner } from '#course/runner/testing/run-labs.ts'
import { paint } from '#terminal/stdout-paint.ts'

export interface OwnComponent {
  readonly step: Step
  readonly lab: number
  /** The learner's file, from the root. */
  readonly file: string
  readonly state: 'finished' | 'not finished' | 'untestable' | 'not begun'
}

export function isWholeRaft({ whole, small }: Step): boolean {
  return Boolean(whole) && !small
}

/** @param trustsPasses a file whose present code has passed its step is not tested again */
export async function judgeOwnComponents(root: string, { trustsPasses = false } = {}): Promise<OwnComponent[]> {
  const labs = readCatalog(root)
  const encores = labs.flatMap((lab) => lab.steps.filter(({ encore }) => encore))
  const components = [...shortPath(labs), ...encores].filter(({ files }) => files[0]!.startsWith('small-'))
  const labOf = (step: Step) => labs.find((lab) => lab.steps.includes(step))!
  const partsOf = (step: Step) => readParts(root, labOf(step), step)
  // The lessons do not ask for a Raft, so only somebody who has begun one hears of it.
  const rafts = labs.flatMap((lab) => lab.steps.filter((step) => isWholeRaft(step) && !isNotBegun(partsOf(step))))
  const steps = [...components, ...rafts]
  const begun = steps.filter((step) => !isNotBegun(partsOf(step)))
  const open = begun.filter((step) => !(trustsPasses && knownVerdicts(root, labOf(step))(step)))
  const states = new Map<Step, OwnComponent['state']>(
    begun.map((step) => [step, open.includes(step) ? 'untestable' : 'finished']),
  )
  if (open.length > 0) {
    console.log(`Testing your components: ${open.map(({ id }) => id).join(', ')} …`)
    const runner = await createLabRunner(
      open.map((step) => ({ lab: labOf(step), steps: [step] })),
      { root },
    )
    await runner.run({
      stepEnded(run) {
        const outcome = judgeStep(run, partsOf)
        if (!couldNotBeTested(outcome)) states.set(run.step, outcome.status === 'passed' ? 'finished' : 'not finished')
      },
      errorEscaped: ({ step }) => void states.set(step, 'not finished'),
    })
    await runner.close()
  }
  return steps.map((step) => {
    const { name, number } = labOf(step)
    return {
      step,
      lab: number,
      file: `labs/${name}/src/${step.files[0]}`,
      state: states.get(step) ?? 'not begun',
    }
  })
}

export function whoseComponent({ step, state }: OwnComponent): string {
  const whose = {
    finished: paint.good('yours'),
    'not finished': `ours stands in: yours does not pass "npm run lab ${step.id}" yet`,
    untestable: `ours stands in: yours could not be tested. "npm run lab ${step.id}" says more`,
    'not begun': 'ours stands in: you have not begun it',
  }
  return `    ${step.files[0]!.padEnd(22)} ${whose[state]}`
}
