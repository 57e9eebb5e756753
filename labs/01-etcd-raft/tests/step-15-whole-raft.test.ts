/** The scenarios are in `kit/simulators/whole-raft/stages`, and the rules in `kit/simulators/whole-raft/rules.ts`. */
import { join } from 'node:path'
import { RecordedRaft } from '#etcd/given/whole-raft/recorded-raft.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { tracePath } from '#pages/raft-trace/play-or-throw.ts'
import { writeTracePage } from '#pages/raft-trace/trace-page.ts'
import { withUnhandledRejections } from '#simulation/unhandled-rejections.ts'
import { seeds } from '#simulators/random.ts'
import {
  explainFailedPromise,
  lastEventsOfMember,
  passes,
  playWholeRaft,
  type Verdict,
} from '#simulators/whole-raft/play.ts'
import type { StartMember } from '#simulators/whole-raft/referee.ts'
import { WHOLE_RULES } from '#simulators/whole-raft/rules.ts'
import { stageOf, type WholeRaftScenario, wholeRaftScenarios } from '#simulators/whole-raft/scenarios.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'

const start: StartMember = (settings) => new RecordedRaft(settings)

for (const story of wholeRaftScenarios) {
  const { title, scenario, rule, source } = story
  labTest(`${stageOf(story)}: ${title}`, { scenario, rule, source, timeoutMs: 60_000 }, async (context) => {
    context.lastEvents(lastEventsOfMember)
    for (const seed of seeds(story.seeds ?? 1)) {
      context.seed(seed)
      const verdict = await failedRun(story, seed)
      if (!verdict) continue
      if (verdict.rule) {
        noteRule(verdict.rule.text, verdict.rule.source)
        writeTracePage(verdict.trace, join(repositoryRoot, tracePath(story, seed)))
        context.trace(tracePath(story, seed))
      }
      throw verdict.error ?? new Error('This run has failed once and passed once. Keep no state outside `createRaft`.')
    }
  })
}

/**
 * Returns the verdict of a run that fails. If a promise of the Raft fails, this throws instead, because the work that the
 * promise has put off may be the cause of a broken rule.
 */
async function failedRun(story: WholeRaftScenario, seed: number): Promise<Verdict | undefined> {
  let verdict: Verdict | undefined
  let promiseError: Error | undefined
  await withUnhandledRejections(
    async () => {
      if (!passes(story, seed, start)) verdict = playWholeRaft(story, seed, start)
    },
    (reason) => {
      promiseError ??= explainFailedPromise(story, reason)
    },
  )
  if (!promiseError) return verdict
  noteRule(WHOLE_RULES.noPromises.text, WHOLE_RULES.noPromises.source)
  throw promiseError
}
