/**
 * The learner's wait: `npm run lab 3`, from enter to verdict, beside a bare `npx vitest run` of the same test files.
 * Then the same for each step, passing and failing.
 *
 * All run in a copy of the kit whose labs hold the solutions, because the runner does not test stubs.
 */

import { cpSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { $ } from 'zx'
import { readCatalog } from '#course/catalog.ts'
import { KIT_FOLDERS } from '#kit/kit-folders.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { BenchContext, Benchmark } from './benchmark.ts'
import { benchDirectory } from './stand.ts'
import { measureSteps } from './step-waits.ts'

const LAB = 3
const COPIED = [...KIT_FOLDERS, 'package.json', 'package-lock.json', 'tsconfig.json', 'vitest.config.ts']

export const lab: Benchmark = {
  name: 'lab',
  about: `\`npm run lab ${LAB}\`, enter to verdict, beside a bare \`npx vitest run\` of the same files; and each step`,

  async run(context) {
    const { name, steps } = readCatalog().find(({ number }) => number === LAB)!
    const files = steps.flatMap(({ tests }) => tests.map((test) => `labs/${name}/${test}`))
    const cwd = copyWithSolutions(context)
    const run = $({ cwd, signal: context.signal, quiet: true, timeout: '180s' })
    const bare = run({ env: { ...process.env, LAB_MINE: `${LAB}` } })
    const what = `npm run lab ${LAB}, all steps pass`
    // The first round fills the disk's cache.
    for (let round = 0; round <= (context.quick ? 1 : 5); round++) {
      context.progress(`the lab and the bare tests, round ${round}`)
      const startMs = performance.now()
      await run`npm run --silent lab ${LAB}`
      const labMs = performance.now()
      await bare`npx vitest run ${files}`
      if (round === 0) continue
      context.measured({ what, unit: 's', value: (labMs - startMs) / 1000 })
      context.measured({ what, unit: 's', value: (performance.now() - labMs) / 1000, by: 'npx vitest run' })
    }
    await measureSteps(context, cwd)
  },
}

function copyWithSolutions(context: BenchContext): string {
  context.progress('copying the kit')
  const copy = benchDirectory(context).root
  for (const path of COPIED) cpSync(join(repositoryRoot, path), join(copy, path), { recursive: true })
  symlinkSync(join(repositoryRoot, 'node_modules'), join(copy, 'node_modules'), 'dir')
  for (const { name } of readCatalog()) {
    cpSync(join(repositoryRoot, 'solutions', name), join(copy, 'labs', name, 'src'), { recursive: true })
  }
  return copy
}
