/**
 * Runs every mutant against the tests of its step.
 *
 * A mutant is caught when a test fails. If its test file cannot be loaded, or if a test unexpectedly times out
 * (without `hangs: true`), it is reported separately, because this does not show whether the tests find the mistake.
 */
import { join } from 'node:path'
import type { TestModule } from 'vitest/node'
import { quickTests } from '#course/catalog.ts'
import type { Mutant } from '#course/mutants.ts'
import { createVariantRunner, type VariantOptions, type VariantTest } from './run-variants.ts'

export type MutantVerdict = 'caught' | 'survived' | 'broken' | 'timed out'

export interface MutantResult {
  readonly mutant: Mutant
  readonly verdict: MutantVerdict
  /** The test that caught it, or an error. */
  readonly detail: string
}

interface MutantTest extends VariantTest {
  readonly mutant: Mutant
}

type Report = (result: MutantResult) => void

/** The gate `green` shows that right code passes with this share of the seeds. */
const FEW_SEEDS = 0.1

/**
 * Few seeds catch nearly all mutants, so only the survivors are tried with all seeds. If SEED_SHARE is set, only that
 * share is tried.
 *
 * @param report is called for each mutant as soon as its result is known
 */
export async function runMutants(
  root: string,
  mutants: readonly Mutant[],
  report: Report,
  timeoutFactor = 5,
): Promise<void> {
  const runWithSeeds = (some: readonly Mutant[], seedShare: number, onResult: Report) =>
    runAttempts(root, some, { timeoutFactor, seedShare }, onResult)
  if (process.env.SEED_SHARE) return runWithSeeds(mutants, Number(process.env.SEED_SHARE), report)
  const survivors: Mutant[] = []
  await runWithSeeds(mutants, FEW_SEEDS, (result) => {
    if (result.verdict === 'survived') survivors.push(result.mutant)
    else report(result)
  })
  if (survivors.length > 0) await runWithSeeds(survivors, 1, report)
}

async function runAttempts(
  root: string,
  mutants: readonly Mutant[],
  options: Omit<VariantOptions, 'setupFile'>,
  report: Report,
) {
  const setupFile = join(root, 'authoring/gate/stop-at-first-failure.ts')
  const runner = await createVariantRunner<MutantTest>(root, { ...options, setupFile })
  try {
    // The first attempt catches nearly all mutants. Only the others get the next one.
    let left = new Map(mutants.map((mutant) => [mutant, attemptsOn(root, mutant)]))
    while (left.size > 0) {
      const survivors = new Map<Mutant, MutantTest[]>()
      const attempts = [...left.values()].map(([next]) => next!)
      await runner.run(attempts, ({ mutant }, module) => {
        const result = { mutant, ...judge(mutant, module) }
        const later = left.get(mutant)!.slice(1)
        if (result.verdict === 'survived' && later.length > 0) survivors.set(mutant, later)
        else report(result)
      })
      left = survivors
    }
  } finally {
    await runner.close()
  }
}

/** The test that is known to catch the mutant comes first, and then each test file of its step. */
function attemptsOn(root: string, mutant: Mutant): MutantTest[] {
  const changes = new Map([[join(root, mutant.file), mutant.source]])
  const files = quickTests(mutant.step).map((test) => ({
    mutant,
    changes,
    file: join(root, 'labs', mutant.lab.name, test),
  }))
  const title = mutant.caughtBy
  return title === undefined ? files : [...files.map((file) => ({ ...file, title })), ...files]
}

/** @param module undefined when the mutant has blocked its worker */
function judge(mutant: Mutant, module: TestModule | undefined): Omit<MutantResult, 'mutant'> {
  if (!module) return { verdict: 'caught', detail: 'its code loops forever' }
  const [problem] = module.errors()
  const [failed] = module.children.allTests('failed')
  if (failed && isTimeout(failed.result().errors?.[0]?.message)) {
    return { verdict: mutant.hangs ? 'caught' : 'timed out', detail: failed.name }
  }
  if (failed) return { verdict: 'caught', detail: failed.name }
  if (problem) return { verdict: 'broken', detail: problem.message }
  return { verdict: 'survived', detail: 'no test fails with it' }
}

function isTimeout(message: string | undefined): boolean {
  return message?.startsWith('Test timed out') ?? false
}
