/** Plays the examination's seeds on some of the learner's files, and reports the first failure. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { EXAM } from '#course/runner/reports/what-next.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { findFileAtFault, shorten } from '#shop/exam/investigate.ts'
import { pageWidth } from '#terminal/layout.ts'
import { createProgressLine } from '#terminal/progress-line.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { OUR_SHOP_MANIFEST } from '../../../kit/examples/shop/releases.ts'
import type { ExamFiles } from './bundle-exam.ts'
import { CODE_RETURNS, startExamThread } from './exam-thread.ts'
import { describeFailedRun, describeFileAtFault } from './report.ts'

/** Returns whether all seeds have passed. */
export async function examine(files: ExamFiles, seeds: readonly number[], print = console.log): Promise<boolean> {
  const paths = [...files.keys()]
  const width = pageWidth(process.stdout)
  const line = createProgressLine(process.stdout)
  const say = (lines: readonly string[]) => {
    line.clear()
    print(lines.join('\n'))
  }
  await using thread = await startExamThread(files, readFileSync(join(repositoryRoot, OUR_SHOP_MANIFEST), 'utf8'))
  for (const [at, seed] of seeds.entries()) {
    const title = `Run ${at + 1} of ${seeds.length}, with --seed ${seed}`
    line.show(title)
    const run = await thread.play(paths, { seed })
    if (!run.violation) continue

    say([`${title}, has failed.`])
    line.show('Leaving out the faults and changes that do not matter')
    const hasStory = run.violation.rule !== CODE_RETURNS
    const shortest = hasStory ? await shorten(thread.play, paths, seed, run) : run
    say(describeFailedRun(shortest, paint, width))
    line.show('Putting our components in the place of yours')
    const plan = { seed, only: hasStory ? shortest.steps : undefined }
    const file = await findFileAtFault(thread.play, paths, plan, run.violation.rule)
    say([...describeFileAtFault(file, paint, width), '', `To repeat this run: ${paint.link(`${EXAM} --seed ${seed}`)}`])
    return false
  }
  line.clear()
  return true
}
