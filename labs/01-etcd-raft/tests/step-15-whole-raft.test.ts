/** The scenarios are in `kit/simulators/whole-raft/stages`, and the rules in `kit/simulators/whole-raft/rules.ts`. */
import { join } from 'node:path'
import { RecordedRaft } from '#etcd/given/whole-raft/recorded-raft.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { tracePath } from '#pages/raft-trace/play-or-throw.ts'
import { writeTracePage } from '#pages/raft-trace/trace-page.ts'
import { seeds } from '#simulators/random.ts'
import { lastEventsOfMember, passes, playWholeRaft } from '#simulators/whole-raft/play.ts'
import type { StartMember } from '#simulators/whole-raft/referee.ts'
import { stageOf, wholeRaftScenarios } from '#simulators/whole-raft/scenarios.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'

const start: StartMember = (settings) => new RecordedRaft(settings)

for (const story of wholeRaftScenarios) {
  const { title, scenario, rule, source } = story
  labTest(`${stageOf(story)}: ${title}`, { scenario, rule, source, timeoutMs: 60_000 }, (context) => {
    context.lastEvents(lastEventsOfMember)
    const seed = seeds(story.seeds ?? 1).find((each) => {
      context.seed(each)
      return !passes(story, each, start)
    })
    if (seed === undefined) return
    const verdict = playWholeRaft(story, seed, start)
    if (verdict.rule) {
      noteRule(verdict.rule.text, verdict.rule.source)
      writeTracePage(verdict.trace, join(repositoryRoot, tracePath(story, seed)))
      context.trace(tracePath(story, seed))
    }
    throw verdict.error ?? new Error('This run has failed once and passed once. Keep no state outside `createRaft`.')
  })
}
