import type { NodeInfo } from '#kit/contracts/scheduling.ts'
import { counted } from '#kit/counted.ts'
import { SCORING_DEFAULTS } from '#scheduler/pod-requests.ts'
import { leastAllocatedScore } from '#scheduler/scores/least-allocated.ts'
import { normalizeScores } from '#scheduler/scores/normalize.ts'
import type { FigureDemo } from '#testing/demo.ts'
import { type Row, showRows } from '#testing/demo-rows.ts'
import { GIB, nodeInfo } from '../fixtures.ts'

/** So many pods without requests run on node-1 at first. */
const CROWD = 30
const TAINT_WEIGHT = 3
const AFFINITY_WEIGHT = 2

/** A node with 4 CPUs and 8 GiB, unless `size` says otherwise. */
interface Offer {
  /** It continues "a node that". */
  readonly what: string
  readonly size?: readonly [cpus: number, gib: number]
  readonly requested?: readonly [cpus: number, gib: number]
  readonly podsWithoutRequests?: number
  /** The number of its taints with the effect PreferNoSchedule. */
  readonly taints?: number
  /** The weights of the pod's preferences that it matches. */
  readonly preference?: number
}

type Choice = readonly [worse: Offer, better: Offer]

export const demo: FigureDemo = {
  about:
    'node-1 runs 30 pods without requests, and node-2 runs one pod that requests 500m and 1 GiB. The shop adds 4 pods without requests.',
  lanes: ['node-1', 'node-2', 'the new pod goes to'],
  tests: ['least allocated is the mean', 'least allocated uses the default amounts'],
  play(show) {
    let onFirst = CROWD
    let onSecond = 1
    for (let placed = 0; placed < 4; placed++) {
      const first = leastAllocatedScore(SCORING_DEFAULTS, nodeOf({ podsWithoutRequests: onFirst }))
      const second = leastAllocatedScore(
        SCORING_DEFAULTS,
        nodeOf({ requested: [0.5, 1], podsWithoutRequests: onSecond - 1 }),
      )
      const avoidsCrowd = second > first
      const nodes = [`${onFirst} pods, score ${first}`, `${counted(onSecond, 'pod')}, score ${second}`]
      show({ cells: [...nodes, avoidsCrowd ? 'node-2' : 'node-1'], harm: !avoidsCrowd })
      if (avoidsCrowd) onSecond++
      else onFirst++
    }
    if (onFirst === CROWD) return "The shop's new pods avoid the crowded node, and all go to node-2."
    return `${onFirst} pods are crowded onto node-1, while node-2 runs only ${onSecond}.`
  },
}

export const freeRoom: FigureDemo = {
  about: 'A pod of the shop requests 1 CPU and 1 GiB. Each row compares two nodes. In a tie, the first one wins.',
  lanes: ['the first node', 'the second node', 'their scores'],
  tests: ['least allocated is the mean', 'least allocated counts an exhausted resource'],
  play(show) {
    const quiet: Offer = { what: 'is three quarters free', requested: [1, 2] }
    const choices: Choice[] = [
      [{ what: 'has 1 CPU left', requested: [3, 2] }, quiet],
      [{ what: 'has 1 GiB left', requested: [1, 7] }, quiet],
      [{ what: 'is empty, but tiny', size: [1, 1] }, quiet],
      [quiet, { what: 'has 16 idle CPUs, and reports no memory', size: [16, 0] }],
      [
        { what: 'is short of both CPU and memory', requested: [2.8, 6.5] },
        { what: 'is short of CPU, but has 64 GiB', size: [2, 64], podsWithoutRequests: 40 },
      ],
    ]
    const rows = choices.map((choice) => choose(choice, choice.map(resourceScore)))
    return showRows(show, rows, "The shop's pod gets the node with more room each time.")
  },
}

export const preferences: FigureDemo = {
  about:
    'A pod of the shop prefers an SSD (weight 9) and zone a (weight 1). In each row, it fits on two nodes. In a tie, the first one wins.',
  lanes: ['the first node', 'the second node', 'their total scores'],
  tests: ['the highest count becomes 100', 'with lowestIsBest', 'if all counts are 0'],
  play(show) {
    const choices: Choice[] = [
      [{ what: 'is nearly full', requested: [3, 7] }, { what: 'is empty' }],
      [
        { what: 'has no SSD', preference: 1 },
        { what: 'is half full, and has an SSD', requested: [2, 4], preference: 9 },
      ],
      [
        { what: 'has an SSD in zone a, but is nearly full', requested: [3, 7], preference: 10 },
        { what: 'has an SSD, and is empty', preference: 9 },
      ],
      [
        { what: 'is tainted with PreferNoSchedule', taints: 1 },
        { what: 'is half full, and has no taint', requested: [2, 4] },
      ],
    ]
    const rows = choices.map((choice) => choose(choice, totalScores(choice)))
    return showRows(show, rows, "The shop's pod gets the node that suits it better each time.")
  },
}

function choose([worse, better]: Choice, [first = 0, second = 0]: readonly number[]): Row {
  const cells = [worse.what, better.what, `${first} and ${second}`]
  if (second > first) return { cells }
  return { cells, damage: `The shop's pod lands on a node that ${worse.what}, although another one ${better.what}.` }
}

function totalScores(offers: Choice): number[] {
  const forTaints = normalizeScores(
    offers.map(({ taints = 0 }) => taints),
    true,
  )
  const forAffinity = normalizeScores(offers.map(({ preference = 0 }) => preference))
  return offers.map(
    (offer, at) => TAINT_WEIGHT * forTaints[at]! + AFFINITY_WEIGHT * forAffinity[at]! + resourceScore(offer),
  )
}

function resourceScore(offer: Offer): number {
  return leastAllocatedScore({ cpu: 1000, memory: GIB }, nodeOf(offer))
}

function nodeOf({ size = [4, 8], requested = [0, 0], podsWithoutRequests = 0 }: Omit<Offer, 'what'>): NodeInfo {
  const cpu = requested[0] * 1000
  const memory = requested[1] * GIB
  const requestedForScoring = {
    cpu: cpu + podsWithoutRequests * SCORING_DEFAULTS.cpu!,
    memory: memory + podsWithoutRequests * SCORING_DEFAULTS.memory!,
  }
  const allocatable = { cpu: size[0] * 1000, memory: size[1] * GIB, pods: 110 }
  // The sums of an empty node have no entries.
  const sums = requestedForScoring.cpu > 0 ? { requested: { cpu, memory }, requestedForScoring } : {}
  return nodeInfo('node', {}, { allocatable, ...sums })
}
