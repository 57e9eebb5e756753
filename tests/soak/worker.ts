/**
 * A process of `run-seeds.ts`: it runs each seed that it gets, and returns the result. It ends with its
 * parent process.
 */

import type { SoakAnswer } from './run-seeds.ts'
import { selectTarget } from './target.ts'

const target = selectTarget(process.argv[2])
if (typeof target === 'string') throw new Error(`${target} has no seeds`)

process.on('message', async ({ seed, steps }: { seed: number; steps?: number[] }) => {
  let counts: SoakAnswer['counts'] = {}
  const finding = await target.tryOut(seed, {
    steps,
    onCounts(ofSeed) {
      counts = ofSeed
    },
  })
  const answer: SoakAnswer = { finding: finding ?? null, counts }
  if (process.connected) process.send!(answer)
})
// The terminal sends Ctrl-C to this process, too. Its parent process stops it.
process.on('SIGINT', () => {})
