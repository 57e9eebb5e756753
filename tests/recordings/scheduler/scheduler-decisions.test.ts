/**
 * Compares our decisions with those of kube-scheduler 1.37 in some hundred random situations: the same nodes are
 * feasible, every plugin's weighted score is equal, the chosen node is among our best, and the message is the same text.
 */
import { describe, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import type { NodeInfo, NodeRejection, ScoreCard } from '#kit/contracts/scheduling.ts'
import { NodeCache } from '#scheduler/cache.ts'
import { findCandidate } from '#scheduler/given/preemption/dry-run.ts'
import { schedulePod } from '#scheduler/scheduling-cycle.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { recordedLines } from '../files.ts'
import { DECISIONS, type Scores, type Situation } from './situations.ts'

/** A score of 0 and a missing score lead to the same decision. */
const WITH_ZEROS = 'scores with zeros'
/** Steps 3.3 and 3.4 also accept the answers of older versions, which lead to other messages. */
const MESSAGE = 'message'
/** Our scheduler scores neither volumes nor devices. For pods without them, these plugins give each node 0 points. */
const MISSING_PLUGINS = ['VolumeBinding', 'DynamicResources']

describe('decisions of kube-scheduler 1.37', () => {
  const situations = recordedLines<Situation>(DECISIONS)
  const unspread = situations.filter((one) => !usesSpread(one))
  const plain = unspread.filter((one) => !usesPodAffinity(one))

  it(`are the same as ours in ${plain.length} situations without pod affinity and topology spread`, () => {
    expect(plain.length).toBeGreaterThan(100)
    expectSameDecisions(plain)
  })

  it(`are the same as ours in ${unspread.length} situations without topology spread`, () => {
    expectSameDecisions(unspread)
  })

  it(`are the same as ours in all ${situations.length} situations`, () => {
    expectSameDecisions(situations)
  })
})

function expectSameDecisions(situations: readonly Situation[]): void {
  const found = situations.flatMap(differences)
  expect(found.filter((difference) => !difference.includes(WITH_ZEROS) && !difference.includes(MESSAGE))).toEqual([])
  onlyForOurSolution(
    3,
    "kube-scheduler's exact message, or that a plugin has no opinion exactly when it has none there",
  )
  expect(found).toEqual([])
}

function differences({ id, nodes, existing, pod, upstream }: Situation): string[] {
  const cache = new NodeCache()
  for (const node of nodes) cache.setNode(node)
  for (const other of existing) cache.setPod(other)
  const decision = schedulePod(pod, cache.snapshot(), 0)
  const message = decision.scheduled ? undefined : messageAfterPreemption(pod, cache.snapshot(), decision.rejections)
  const found: string[] = []
  const compare = (what: string, ours: unknown, theirs: unknown) => {
    if (JSON.stringify(ours) !== JSON.stringify(theirs)) {
      found.push(`${id} ${what}: ours ${JSON.stringify(ours)}, upstream's ${JSON.stringify(theirs)}`)
    }
  }
  compare('scheduled', decision.scheduled, upstream.node !== undefined)
  compare(MESSAGE, message, upstream.unschedulable)
  if (!decision.scheduled) return found
  const ours = decision.scores && sorted(scoresByNode(decision.scores))
  const theirs = upstream.weightedScores && sorted(upstream.weightedScores)
  compare('scores', ours && withoutZeros(ours), theirs && withoutZeros(theirs))
  compare(WITH_ZEROS, ours, theirs && withoutMissingPlugins(theirs))
  const best = decision.scores ? bestOf(decision.scores) : [decision.nodeName]
  if (upstream.node && !best.includes(upstream.node))
    found.push(`${id} best: ours ${best}, upstream's ${upstream.node}`)
  return found
}

function messageAfterPreemption(pod: Pod, nodes: readonly NodeInfo[], rejections: readonly NodeRejection[]): string {
  return findCandidate({ pod, nodes, rejections, budgets: [], nominatedNodeName: undefined }).message
}

function scoresByNode({ nodes, byPlugin }: ScoreCard): Scores {
  const plugins = Object.entries(byPlugin)
  return Object.fromEntries(
    nodes.map((node, n) => [node, Object.fromEntries(plugins.map(([plugin, scores]) => [plugin, scores[n]!]))]),
  )
}

function bestOf({ nodes, totals }: ScoreCard): string[] {
  return nodes.filter((_, n) => totals[n] === Math.max(...totals))
}

function sorted(scores: Scores) {
  return Object.keys(scores)
    .sort()
    .map((node) => [node, Object.entries(scores[node]!).sort()] as const)
}

function withoutZeros(scores: ReturnType<typeof sorted>): unknown {
  return scores.map(([node, plugins]) => [node, plugins.filter(([, score]) => score !== 0)])
}

function withoutMissingPlugins(scores: ReturnType<typeof sorted>): unknown {
  return scores.map(([node, plugins]) => [node, plugins.filter(([name]) => !MISSING_PLUGINS.includes(name))])
}

function usesSpread({ pod }: Situation): boolean {
  return pod.spec?.topologySpreadConstraints !== undefined
}

function usesPodAffinity({ pod, existing }: Situation): boolean {
  return [pod, ...existing].some(({ spec }) => spec?.affinity?.podAffinity || spec?.affinity?.podAntiAffinity)
}
