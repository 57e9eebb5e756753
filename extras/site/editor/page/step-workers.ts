/**
 * The Workers in which the page of a step runs the learner's code. Each run gets a new one. Loading the compiler and the
 * test runner takes longer than most tests, so the next Workers do that while the learner reads and types.
 */
import type { Lab, Step } from '#course/catalog.ts'
import { showsHarm } from '#course/runner/demos/harm.ts'
import type { ProgramToLoad } from '#pages/linker/program.ts'
import type { LabData } from '../../course-data/lab-data.ts'
import { COMPILER } from '../../workers/compiler-chunk.ts'
import {
  createWorker,
  type IdleWorker,
  type ProgramRequest,
  type RunningProgram,
} from '../../workers/page/start-worker.ts'

type Request<Sign> = Pick<ProgramRequest<Sign>, 'chunks' | 'input' | 'onSign'> & { readonly program?: string }

/** A page shows only one step, so all of them have the same modules. */
const prepared: IdleWorker[] = []

export function prepareWorkers({ lab, demos }: Pick<LabData, 'lab' | 'demos'>, step: Step): void {
  // One is for the tests, and one for the demo that a wrong verdict waits for.
  const count = demos[step.id] && showsHarm(lab, step) ? 2 : 1
  while (prepared.length < count) {
    const worker = createWorker()
    worker.load({ ...testRunner(lab), chunks: [COMPILER, ...chunksOf(lab, step)] })
    prepared.push(worker)
  }
}

/** Runs the step's tests, unless the request names another program. */
export function startInWorker<Result, Sign>(lab: Lab, request: Request<Sign>): RunningProgram<Result> {
  return (prepared.shift() ?? createWorker()).start({ ...testRunner(lab), ...request })
}

/** The scripts that have the tests of a step, and what runs them. Only a whole component is judged in a cluster. */
export function chunksOf({ number }: Lab, { whole }: Step): string[] {
  return ['run-step', `lab-${number}-tests`, ...(whole ? ['cluster', `lab-${number}-whole-tests`] : [])]
}

function testRunner({ name }: Lab): Omit<ProgramToLoad, 'chunks'> {
  return { moved: { [`solutions/${name}`]: `labs/${name}/src` }, program: 'extras/site/editor/run-step.ts' }
}
