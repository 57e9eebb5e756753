/**
 * A run of the simulated cluster that has broken a rule, as a page. The run is played once more, to see the cluster
 * after each write.
 */
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Move } from '#simulation/moves.ts'
import type { Violation } from '#simulation/rules/rule.ts'
import { escapeHtml } from '../escape-html.ts'
import type { Overview } from '../picture/overview.ts'
import { type Recording, withoutRepeats } from '../picture/recording.ts'
import { renderRecording } from '../picture/render-page.ts'
import { describeOverview } from './describe-overview.ts'
import { MarkLog } from './mark-log.ts'
import { problemOf } from './problems.ts'

export interface Failure {
  readonly title: string
  readonly moves: readonly Move[]
  readonly commands: readonly { readonly atMs: number; readonly text: string }[]
  readonly violation: Violation
}

/** As many as the timeline shows. */
const KEPT_MARKS = 300

/** As the report in the terminal has it. */
const inSeconds = (ms: number) => `${(ms / 1000).toFixed(3)} s`

/** Undefined if nothing was written before the failure. @param cluster a new one, with the options of the run */
export async function failurePage(cluster: SimulatedCluster, failure: Failure): Promise<string | undefined> {
  const recording = await recordFailure(cluster, failure)
  if (recording.marks.length === 0) return undefined
  const commands = failure.commands.map(
    ({ atMs, text }) => `<li><span class="when">${inSeconds(atMs)}</span><code>${escapeHtml(text)}</code></li>`,
  )
  return renderRecording(failure.title, recording, {
    label: 'Commands',
    html: `<ol class="story">${commands.join('\n')}</ol>`,
  })
}

async function recordFailure(cluster: SimulatedCluster, { moves, violation }: Failure): Promise<Recording> {
  const markLog = new MarkLog(cluster)
  const overviews: Overview[] = []
  let count = 0
  let isOver = false
  function note(): void {
    if (isOver || count === markLog.count) return
    for (const overview = describeOverview(cluster); count < markLog.count; count++) overviews.push(overview)
    overviews.splice(0, overviews.length - KEPT_MARKS)
  }
  cluster.journal.onWrite(({ revision, atMs }) => {
    isOver ||= atMs > violation.atMs
    note()
    isOver ||= revision === violation.write?.revision
  })
  // The last move of a run stops all its components, and is not a part of the story.
  for (const move of moves.filter((each) => !(each.type === 'stop' && each.component === '*'))) {
    if (isOver || cluster.elapsedMs > violation.atMs) break
    if (move.type === 'wait') await cluster.runUntil(() => isOver, move.ms)
    else await cluster.play(move)
    markLog.update()
    note()
  }
  const marks = markLog.marks
    .filter(({ number }) => number < count)
    .slice(-KEPT_MARKS)
    .map((mark) => ({ ...mark, time: inSeconds(mark.atMs) }))
  return { marks, overviews: withoutRepeats(overviews), outages: markLog.outages, problem: problemOf(violation) }
}
