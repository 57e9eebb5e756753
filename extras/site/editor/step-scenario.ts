/**
 * The cluster on a step's page. It runs in the Worker, and tells the page what the learner's code does there.
 *
 * The parts note their calls (`call-records.ts`). A write counts as theirs if one of them was called since the previous
 * write of the component that they belong to. kube-proxy writes packet rules, and no objects.
 */
import type { RaftStatus } from '#etcd/given/raft/messages.ts'
import { type Rules, TABLE_NAMES } from '#kit/contracts/proxy-rules.ts'
import { componentId, USER } from '#pages/picture/overview.ts'
import { componentStories } from '#pages/picture/stories.ts'
import { isControllerSymbol, markOfWrite } from '#pages/simulated-run/describe-mark.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Write } from '#simulation/journal.ts'
import type { SimulatedNode } from '#simulation/machine.ts'
import type { CreateScenario } from '../cluster/scenario.ts'
import { plainScenario } from '../cluster/serve-cluster.ts'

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

export interface EtcdMember {
  readonly name: string
  /** Undefined while it does not run. */
  readonly raft: RaftStatus | undefined
}

export type CodeNews = { readonly write: StepWrite } | { readonly calls: Readonly<Record<string, number>> }
export type StepNews = CodeNews | { readonly members: readonly EtcdMember[] }

const TELL_CALLS_MS = 500
const TELL_MEMBERS_MS = 100
/** Every write passes through etcd and the API server. */
const LABS_ON_THE_WAY = [1, 2]
const ETCD_LAB = 1
const SCHEDULER_LAB = 3
const PROXY_LAB = 6
/** The scheduler decides about several pods before the first of its bindings is stored. */
const UNDER_WAY_MS = 50
/** A cluster is ready before all components have heard of its nodes. */
const SETTLE_MS = 500

export const createScenario: CreateScenario<StepInCluster> = ({ lab, isSmall, parts }, tell) => {
  const calls = Object.fromEntries(parts.map((symbol) => [symbol, 0]))
  const called = new Set<string>()
  let lastDecision = { atMs: 0, parts: [] as string[] }
  const calledParts = {
    add(symbol: string) {
      if (!Object.hasOwn(calls, symbol)) return
      calls[symbol]!++
      called.add(symbol)
    },
  }
  Object.assign(globalThis, { calledParts })
  setInterval(() => tell({ calls } satisfies StepNews), TELL_CALLS_MS)

  /** Notes a write of the step's component, and returns the parts that led to it. */
  function noteWrite(atMs: number): string[] {
    const isUnderWay = lab === SCHEDULER_LAB && atMs - lastDecision.atMs < UNDER_WAY_MS
    if (called.size === 0) return isUnderWay ? lastDecision.parts : []
    lastDecision = { atMs, parts: [...called] }
    // A whole component is called once, and then makes all writes of its program.
    if (!isSmall) called.clear()
    return lastDecision.parts
  }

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
    const own = isOfLab(write) && !isOfOtherController ? noteWrite(write.atMs) : []
    if (!mark || (mark.kind === 'minor' && (own.length === 0 || LABS_ON_THE_WAY.includes(lab)))) return
    const sentence = write.by === USER ? mark.sentence.replace(/^You/, 'kubectl') : mark.sentence
    tell({ write: { atMs: write.atMs, sentence, about: mark.about, parts: own } } satisfies StepNews)
  }

  function followRules(node: SimulatedNode, cluster: SimulatedCluster): void {
    let before = node.iptables.rules
    node.onRulesWritten(() => {
      const did = describeChange(before, node.iptables.rules)
      before = node.iptables.rules
      if (!did) return
      const atMs = cluster.elapsedMs
      const sentence = `The kube-proxy of ${node.name} ${did}`
      const about = componentId(`kube-proxy-${node.name}`)
      tell({ write: { atMs, sentence, about, parts: noteWrite(atMs) } } satisfies StepNews)
    })
  }

  return {
    // The guides' commands are written for two nodes.
    ...plainScenario({ nodes: 2, small: isSmall, hasRegistry: true }),
    async setUp(cluster) {
      await cluster.run(SETTLE_MS)
      if (!isSmall) called.clear()
      cluster.journal.onWrite(onWrite)
      if (lab === ETCD_LAB) setInterval(() => tell({ members: membersOf(cluster) } satisfies StepNews), TELL_MEMBERS_MS)
      if (lab === PROXY_LAB) for (const node of cluster.nodes) followRules(node, cluster)
    },
  }
}

function membersOf(cluster: SimulatedCluster): EtcdMember[] {
  const statuses = cluster.raftStatus()
  return cluster.components
    .filter(({ program }) => program === 'etcd')
    .map(({ name, state }) => ({ name, raft: state === 'running' ? statuses.get(name) : undefined }))
}

/** "added 9 rules and removed 1 rule". Empty if the rules are the same. */
function describeChange(before: Rules, after: Rules): string {
  const changes = [
    { verb: 'added', count: countMissing(after, before) },
    { verb: 'removed', count: countMissing(before, after) },
  ]
  return changes
    .filter(({ count }) => count > 0)
    .map(({ verb, count }) => `${verb} ${count} ${count === 1 ? 'rule' : 'rules'}`)
    .join(' and ')
}

/** How many of the rules the others lack. */
function countMissing(rules: Rules, others: Rules): number {
  const missing = TABLE_NAMES.flatMap((table) =>
    Object.entries(rules[table]).flatMap(([chain, own]) => own.filter((rule) => !others[table][chain]?.includes(rule))),
  )
  return missing.length
}
