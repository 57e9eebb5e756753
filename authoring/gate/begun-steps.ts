/**
 * Runs the tests of steps of which a learner has written only some parts. The others are stubs, and the other steps are solved.
 *
 * The stubs come from the generator, so edited files in `labs/NN/src` have no effect.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TestModule } from 'vitest/node'
import type { Lab, Step } from '#course/catalog.ts'
import { readNotImplemented } from '#course/runner/outcomes/outcome.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { generateStub } from '#course/stubs/generate-stub.ts'
import { createVariantRunner, type VariantTest } from './run-variants.ts'
import type { SolvedStep } from './solved-steps.ts'

export interface BegunResult extends Omit<SolvedStep, 'failedTests'> {
  /** The last written part. Undefined: there is none. */
  readonly part?: string | undefined
  readonly tests: number
  readonly failed: number
}

/** A step with its first parts. */
interface BegunStep {
  readonly lab: Lab
  readonly step: Step
  readonly tests: readonly string[]
  readonly written: readonly string[]
  readonly missing: readonly string[]
}

interface BegunTest extends VariantTest {
  readonly begun: BegunStep
}

/** Tests with real servers or containers take long, and find no other mistakes than the rest. */
const SLOW = /\.(docker|wire)\.test\.ts$/
/** Nearly all tests of whole clusters need every part. */
const SCENARIOS = /\/scenarios-/

/**
 * @param withParts false: on the stubs, every step must fail, and the failures must name each part, because learners need not write what is
 * never called. True: with one part after the other, no test may fail because another one is missing
 * @param report is called as soon as a step's tests have ended
 */
export async function runBegunSteps(
  root: string,
  labs: readonly Lab[],
  chosen: (step: Step) => boolean,
  withParts: boolean,
  report: (result: BegunResult) => void,
): Promise<void> {
  const steps = labs.flatMap((lab) =>
    lab.steps.filter(chosen).flatMap((step): BegunStep[] => {
      const parts = readParts(root, lab, step).map(({ symbol }) => symbol)
      const tests = step.tests.filter((test) => !SLOW.test(test) && !(withParts && SCENARIOS.test(test)))
      if (!withParts) return [{ lab, step, tests, written: [], missing: parts }]
      const begun = parts.slice(1).map((_, index) => index + 1)
      return begun.map((count) => ({ lab, step, tests, written: parts.slice(0, count), missing: parts.slice(count) }))
    }),
  )
  const runner = await createVariantRunner<BegunTest>(root, {
    setupFile: join(root, 'authoring/gate/without-stacks.ts'),
    timeoutFactor: 50,
    // `npm test` tries the others with the whole solution.
    seedShare: 0.1,
  })
  const modules = new Map<BegunStep, (TestModule | undefined)[]>(steps.map((begun) => [begun, []]))
  const tests = steps.flatMap((begun) => {
    const changes = stubsOf(root, begun)
    return begun.tests.map((test) => ({ begun, changes, file: join(root, 'labs', begun.lab.name, test) }))
  })
  try {
    await runner.run(tests, ({ begun }, module) => {
      const ended = modules.get(begun)!
      if (ended.push(module) === begun.tests.length) report(judge(begun, ended))
    })
  } finally {
    await runner.close()
  }
}

/** The solution's files with stubs for the missing parts. */
function stubsOf(root: string, { lab, step, missing }: BegunStep): Map<string, string> {
  const isWritten = (id: string, symbol: string) => id !== step.id || !missing.includes(symbol)
  return new Map(
    step.files.flatMap((path) => {
      const file = join(root, 'solutions', lab.name, path)
      const { text, tasks } = generateStub(readFileSync(file, 'utf8'), file, `labs/${lab.name}/src/${path}`, isWritten)
      return text !== undefined && tasks.length > 0 ? [[file, text] as const] : []
    }),
  )
}

function judge({ step, written, missing }: BegunStep, ended: readonly (TestModule | undefined)[]): BegunResult {
  const modules = ended.filter((module) => module !== undefined)
  const tests = modules.flatMap((module) => [...module.children.allTests()])
  const failures = tests.flatMap((test) => {
    const { state, errors } = test.result()
    return state === 'failed' ? [{ test, error: errors?.[0], missing: readNotImplemented(errors?.[0]) }] : []
  })
  const problems = modules
    .flatMap((module) => module.errors())
    .map(({ message }) => `its tests do not run on the stubs: ${message}`)
  if (modules.length < ended.length) problems.push('a test loops forever')
  if (written.length > 0) {
    const wrong = failures.filter((failure) => !failure.missing)
    problems.push(...wrong.map(({ test, error }) => `${test.name}: ${error?.message}`))
  } else {
    if (failures.length === 0) problems.push('it passes on the stubs')
    const named = failures.map((failure) => failure.missing).filter((part) => part?.step === step.id)
    const silent = missing.filter((symbol) => named.every((part) => part?.symbol !== symbol))
    problems.push(...silent.map((symbol) => `no test fails with the NotImplemented of ${symbol}`))
  }
  const passed = tests.filter((test) => test.result().state === 'passed').length
  return { step: step.id, part: written.at(-1), tests: tests.length, passed, failed: failures.length, problems }
}
