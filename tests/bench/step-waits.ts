/**
 * How long a learner waits for the verdict of one step: with the solution, with a mistake at the start of `--watch`, and
 * after a save there. With the mistake, it also measures the time until the report ends, which needs the trials and
 * TypeScript.
 *
 * The mistake is the mutant that changes the step's demo, because that one is about the step's idea.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readCatalog } from '#course/catalog.ts'
import { isInCore } from '#course/core.ts'
import { type Mutant, readMutants } from '#course/mutants.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { BenchContext } from './benchmark.ts'

const CASES = [
  'a step that passes',
  'a step that fails',
  'a step that fails, until its report ends',
  'a step that fails, after a save under --watch',
] as const
/** `--watch` prints its keys when a run has ended. */
const KEYS = 'run again'

/** @param root a copy of the kit, whose labs hold the solutions */
export async function measureSteps(context: BenchContext, root: string): Promise<void> {
  const mutants = readMutants(repositoryRoot, readCatalog()).mutants.filter(({ changesDemo }) => changesDemo)
  const chosen = mutants.filter(({ lab, step }) => !context.quick || step === lab.steps[1])
  const steps: { id: string; isCore: boolean; seconds: number[] }[] = []
  for (const mutant of chosen) {
    context.signal.throwIfAborted()
    context.progress(`step ${mutant.step.id}`)
    steps.push({ id: mutant.step.id, isCore: isInCore(mutant.lab, mutant.step), seconds: await waitsOf(root, mutant) })
  }
  for (const [index, what] of CASES.entries()) {
    const waits = steps.map(({ id, seconds }) => ({ id, value: seconds[index]! }))
    const worst = waits.reduce((a, b) => (b.value > a.value ? b : a))
    for (const { value } of waits)
      context.measured({ what: `${what}: the median of ${waits.length}`, unit: 's', value })
    for (const { seconds } of steps.filter(({ isCore }) => isCore))
      context.measured({ what: `${what}: the median of the core steps`, unit: 's', value: seconds[index]! })
    context.measured({ what: `${what}: the worst (${worst.id})`, unit: 's', value: worst.value })
  }
}

async function waitsOf(root: string, { step, file, source }: Mutant): Promise<number[]> {
  const path = join(root, file.replace(/^solutions\/([^/]+)\//, 'labs/$1/src/'))
  const right = readFileSync(path, 'utf8')
  const passing = await withLab(root, [step.id], (secondsUntil) => secondsUntil(`✔ ${step.id} `))
  writeFileSync(path, source)
  const failing = await withLab(root, [step.id, '--watch'], async (secondsUntil) => {
    const firstRun = await Promise.all([secondsUntil(`✖ ${step.id} `), secondsUntil(KEYS)])
    writeFileSync(path, `${source}\n`)
    return [...firstRun, await secondsUntil(`✖ ${step.id} `)]
  })
  writeFileSync(path, right)
  return [passing, ...failing]
}

/** Resolves with the time from its call until the command prints this text. */
type SecondsUntil = (text: string) => Promise<number>

/** Runs the command of `npm run lab` until the measurement is done. After a verdict, no test is running. */
async function withLab<Result>(
  root: string,
  args: readonly string[],
  measure: (until: SecondsUntil) => Promise<Result>,
) {
  const command = ['cli/start.mjs', 'lab', ...args]
  const child = spawn(process.execPath, command, { cwd: root, env: { ...process.env, NO_COLOR: '1' } })
  const ended = once(child, 'close')
  const secondsUntil: SecondsUntil = (text) =>
    new Promise((resolve, reject) => {
      const startMs = performance.now()
      let output = ''
      child.stdout.setEncoding('utf8').on('data', (more: string) => {
        output += more
        if (output.includes(text)) resolve((performance.now() - startMs) / 1000)
      })
      void ended.then(() => reject(new Error(`npm run lab ${args.join(' ')} did not print "${text}":\n${output}`)))
    })
  try {
    return await measure(secondsUntil)
  } finally {
    child.kill()
    await ended
  }
}
