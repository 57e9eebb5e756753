/**
 * Which node the scheduler chooses for a pod, and why. Its filters and scores run here once more, on the given nodes
 * and pods.
 */
import { type Node, objectKey, type Pod } from '#kit/api/objects.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { NodeInfo, NodeRejection, ScoreCard } from '#kit/contracts/scheduling.ts'
import { createNodeInfo } from '#scheduler/given/node-info.ts'
import { FILTERS, SCORES } from '#scheduler/given/registry.ts'
import { findFeasibleNodes, schedulePod, scoreNodes } from '#scheduler/scheduling-cycle.ts'
import { table } from './columns.ts'

/** How the table looks. */
export interface Style {
  rejected(text: string): string
  chosen(text: string): string
  align(rows: readonly (readonly string[])[]): string
}

const PLAIN: Style = { rejected: String, chosen: String, align: (rows) => table(rows).replace(/ +$/gm, '').trimEnd() }

/** @param pods those of the whole cluster. The pod itself may be among them: it does not count. */
export function describeDecision(pod: Pod, nodes: readonly Node[], pods: readonly Pod[], style = PLAIN): string {
  const others = pods.filter((other) => objectKey(other) !== objectKey(pod))
  const infos = nodes.map((node) =>
    createNodeInfo(
      node,
      others.filter(({ spec }) => spec?.nodeName === node.metadata?.name),
    ),
  )
  const pending: Pod = { ...pod, spec: { ...pod.spec!, nodeName: undefined } }
  const { feasible, rejections } = findFeasibleNodes(pending, infos)
  const card = feasible.length > 1 ? scoreNodes(pending, feasible, infos) : undefined
  const best = card ? highest(card) : feasible.map((node) => node.name)
  return [
    `${whereItIs(pod)} ${disagreement(pending, infos, best) ?? whatIsChosen(best)}`,
    style.align(rowsOf(infos, rejections, card, best, style)),
    verdicts(rejections, card, best).join('\n'),
  ].join('\n\n')
}

function highest({ nodes, totals }: ScoreCard): string[] {
  return nodes.filter((_, position) => totals[position] === Math.max(...totals))
}

function whereItIs(pod: Pod): string {
  const { nodeName } = pod.spec ?? {}
  return `Pod ${objectKey(pod)} ${nodeName ? `is on ${nodeName}` : 'has no node'}.`
}

function whatIsChosen(best: readonly string[]): string {
  if (best.length === 0) return 'In the current state of the cluster, it fits on no node.'
  const choice = best.length === 1 ? best[0] : `one of ${best.join(', ')}, at random`
  return `In the current state of the cluster, the scheduler would choose ${choice}.`
}

/** The scheduler does what `schedulePod` says. A learner's version may throw, or not follow the filters and scores. */
function disagreement(pod: Pod, nodes: readonly NodeInfo[], best: readonly string[]): string | undefined {
  const expected = `The filters and scores ${best.length > 0 ? `choose ${best.join(' or ')}` : 'leave no node'}`
  try {
    const decision = schedulePod(pod, nodes, 0)
    const agrees = decision.scheduled ? best.includes(decision.nodeName) : best.length === 0
    if (agrees) return undefined
    return `${expected}, but schedulePod ${decision.scheduled ? `chooses ${decision.nodeName}` : 'finds no node'}.`
  } catch (error) {
    return `${expected}, but schedulePod throws an error: ${describeError(error)}`
  }
}

/** A row for each plugin, a column for each node. */
function rowsOf(
  nodes: readonly NodeInfo[],
  rejections: readonly NodeRejection[],
  card: ScoreCard | undefined,
  best: readonly string[],
  style: Style,
): string[][] {
  const names = nodes.map(({ name }) => name)
  const order = FILTERS.map(({ name }) => name)
  const answer = (plugin: string, node: string) => {
    const rejectedBy = rejections.find((rejection) => rejection.node === node)?.plugin
    if (rejectedBy === plugin) return style.rejected('no')
    // The first filter that rejects a node is the last one to run.
    return rejectedBy && order.indexOf(rejectedBy) < order.indexOf(plugin) ? '' : 'fits'
  }
  const rows = [['FILTER', ...names], ...order.map((plugin) => [plugin, ...names.map((node) => answer(plugin, node))])]
  if (card) {
    const scored = (scores: readonly number[]) => names.map((node) => String(scores[card.nodes.indexOf(node)] ?? ''))
    const total = scored(card.totals).map((text, position) =>
      best.includes(names[position]!) ? style.chosen(text) : text,
    )
    const plugins = SCORES.filter(({ plugin }) => card.byPlugin[plugin.name])
    rows.push([], ['SCORE (WEIGHT)', ...names])
    rows.push(
      ...plugins.map(({ plugin, weight }) => [`${plugin.name} (${weight})`, ...scored(card.byPlugin[plugin.name]!)]),
    )
    rows.push(['total', ...total])
  }
  return rows
}

/** For each node that is not chosen: why. */
function verdicts(
  rejections: readonly NodeRejection[],
  card: ScoreCard | undefined,
  best: readonly string[],
): string[] {
  const rejected = rejections.map(
    ({ node, plugin, reasons }) => `${node} is not feasible: ${reasons.join(', ')} (${plugin}).`,
  )
  if (!card)
    return best.length === 1 ? [`${best[0]} is the only feasible node, so nothing is scored.`, ...rejected] : rejected
  const winner = card.nodes.indexOf(best[0]!)
  const lost = card.nodes.flatMap((node, position) => {
    const behind = card.totals[winner]! - card.totals[position]!
    if (behind === 0) return []
    const parts = Object.entries(card.byPlugin)
      .map(([plugin, scores]) => ({ plugin, gap: scores[position]! - scores[winner]! }))
      .filter(({ gap }) => gap !== 0)
      .sort((a, b) => a.gap - b.gap)
      .map(({ plugin, gap }) => `${plugin} ${gap > 0 ? '+' : '−'}${Math.abs(gap)}`)
    return [`${node} is ${behind} behind ${best[0]}: ${parts.join(', ')}.`]
  })
  return [...lost, ...rejected]
}
