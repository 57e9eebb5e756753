/**
 * The cluster on a step's page. It runs in the Worker, and tells the page what the learner's code does there.
 *
 * The parts note their calls (`call-records.ts`). A write counts as theirs if one of them was called since the previous
 * write of the component that they belong to.
 */
import type { Write } from '#simulation/journal.ts'
import { isControllerSymbol, markOfWrite } from '../cluster/describe-mark.ts'
import type { CreateScenario } from '../cluster/scenario.ts'
import { plainScenario } from '../cluster/serve-cluster.ts'
import { USER } from '../picture/overview.ts'
import { componentStories } from '../picture/stories.ts'

export interface StepInCluster {
  readonly lab: number
  readonly isSmall: boolean
  /** The symbols of the step's parts that the learner has written. */
  readonly parts: readonly string[]
}

export interface StepWrite {
  readonly atMs: number
  readonly sentence: string
  /** The id of what was written. */
  readonly about: string
  /** The learner's parts that led to it. */
  readonly parts: readonly string[]
}

export type StepNews = { readonly write: StepWrite } | { readonly calls: Readonly<Record<string, number>> }

const TELL_CALLS_MS = 500
/** Every write passes through etcd and the API server. */
const LABS_ON_THE_WAY = [1, 2]

export const createScenario: CreateScenario<StepInCluster> = ({ lab, isSmall, parts }, tell) => {
  const calls = Object.fromEntries(parts.map((symbol) => [symbol, 0]))
  const called = new Set<string>()
  const calledParts = {
    add(symbol: string) {
      if (!Object.hasOwn(calls, symbol)) return
      calls[symbol]!++
      called.add(symbol)
    },
  }
  Object.assign(globalThis, { calledParts })
  setInterval(() => tell({ calls } satisfies StepNews), TELL_CALLS_MS)

  function isOfLab({ by }: Write): boolean {
    if (LABS_ON_THE_WAY.includes(lab)) return true
    return Object.entries(componentStories).some(([program, story]) => story.lab === lab && by.startsWith(program))
  }

  function onWrite(write: Write): void {
    // An Event only repeats a decision, and may be written before it.
    if (write.resource === 'events') return
    const mark = markOfWrite(write)
    // The controllers share one process. If the step is one of them, the writes of the others are not its work.
    const isOfOtherController = parts.some(isControllerSymbol) && !parts.includes(mark?.symbol ?? '')
    const isOurs = isOfLab(write) && !isOfOtherController
    // A whole component is called once, and then makes all writes of its program.
    const own = isOurs ? [...called] : []
    if (isOurs && !isSmall) called.clear()
    if (!mark || (mark.kind === 'minor' && (own.length === 0 || LABS_ON_THE_WAY.includes(lab)))) return
    const sentence = write.by === USER ? mark.sentence.replace(/^You/, 'kubectl') : mark.sentence
    tell({ write: { atMs: write.atMs, sentence, about: mark.about, parts: own } } satisfies StepNews)
  }

  return {
    // The guides' commands are written for two nodes.
    ...plainScenario({ nodes: 2, small: isSmall }),
    async setUp(cluster) {
      if (!isSmall) called.clear()
      cluster.journal.onWrite(onWrite)
    },
  }
}
