/** `npm run finale -- --exam`: chooses the files and the seeds, and says what comes after a pass. */
import { randomInt } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { EXAM, FINALE, FINALE_TEXT } from '#course/runner/reports/what-next.ts'
import { prepareExamRecord } from '#course/runner/session/finale-record.ts'
import { counted } from '#kit/counted.ts'
import { decodeText } from '#kit/decode-text.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { UsageError, wholeNumber } from '#terminal/usage-error.ts'
import { MAX_RUNS, MAX_SEED } from '../../lab/random-runs.ts'
import { judgeOwnComponents, whoseComponent } from '../own-components.ts'
import { examine } from './examine.ts'

export interface SeedFlags {
  readonly seed?: string | undefined
  readonly seeds?: string | undefined
}

/** Each kind of fault leads one of the odd seeds. */
export const USUAL_SEEDS = Array.from({ length: 22 }, (_, at) => at + 1)

/** Returns the exit code. */
export async function takeExam(root: string, flags: SeedFlags): Promise<number> {
  const seeds = chooseSeeds(flags)
  const recordPass = prepareExamRecord(root)
  const components = await judgeOwnComponents(root, { trustsPasses: true })
  console.log(['', 'The components of this examination:', ...components.map(whoseComponent), ''].join('\n'))
  const own = components.filter(({ state }) => state === 'finished').map(({ file }) => file)
  if (own.length === 0) {
    throw new UsageError(
      'None of your files passes its step yet, so there is nothing to examine. Begin with: npm run lab small',
    )
  }
  const files = new Map(own.map((file) => [file, decodeText(readFileSync(join(root, file)))]))
  console.log(`Playing ${counted(seeds.length, 'run')} of the shop, under random faults …`)
  if (!(await examine(files, seeds))) return 1

  console.log(`\n${paint.good(`✔ Your cluster has kept all rules in ${counted(seeds.length, 'run')}.`)}`)
  if (seeds !== USUAL_SEEDS) return 0
  if (components.every(({ state }) => state === 'finished' || state === 'not begun')) recordPass()
  console.log(`\nNext: ${paint.link(FINALE)}  ${FINALE_TEXT}`)
  console.log(`Or try other faults: ${paint.link(`${EXAM} --seeds 20`)}`)
  return 0
}

function chooseSeeds({ seed, seeds }: SeedFlags): readonly number[] {
  if (seed !== undefined && seeds !== undefined) {
    throw new UsageError('Use --seed to repeat one run, or --seeds for new runs, but not both.')
  }
  if (seed !== undefined) return [wholeNumber('--seed', seed, 0, MAX_SEED)]
  if (seeds === undefined) return USUAL_SEEDS
  // Seeds that follow each other cover all kinds of fault.
  const first = randomInt(MAX_SEED - MAX_RUNS)
  return Array.from({ length: wholeNumber('--seeds', seeds, 1, MAX_RUNS) }, (_, at) => first + at)
}
