import { type Proposal, proposedReplicas, stabilized } from '#controllers/workloads/autoscaler.ts'
import { counted } from '#kit/counted.ts'
import type { FigureDemo } from '#testing/demo.ts'
import { type Row, showRows } from '#testing/demo-rows.ts'

const REQUEST_MILLICORES = 200
const TARGET_PERCENT = 50
const MAX_REPLICAS = 40
const MINUTE_MS = 60_000
const WINDOW_MS = 5 * MINUTE_MS
const RATIO_TESTS = ['is the ratio of usage and target', 'compares with the requests']
const WINDOW_TESTS = ['grows at once, and shrinks to the highest', 'never grows because of the past']

/** The usage of each pod, in percent of its request. Undefined if the pod was not measured. */
type Percents = readonly (number | undefined)[]

export const demo: FigureDemo = {
  about:
    "A rush takes the shop's 4 pods to 100% of their CPU requests, and the target is 50%. New pods need 45 seconds until they work and are measured.",
  lanes: ['time', 'the autoscaler sees', 'and scales to'],
  tests: [...RATIO_TESTS, 'is careful with pods that were not measured', ...WINDOW_TESTS],
  play(show) {
    const load = 400
    const needed = load / TARGET_PERCENT
    const history: Proposal[] = []
    let replicas = 4
    let furthest = needed
    for (const seconds of [0, 15, 30]) {
      const percents = Array.from({ length: replicas }, (_, at) => (at < 4 ? load / Math.min(4, replicas) : undefined))
      replicas = autoscale(percents, history, seconds * 1000)
      if (Math.abs(replicas - needed) > Math.abs(furthest - needed)) furthest = replicas
      show({ cells: [`${seconds} s`, describe(percents), counted(replicas, 'pod')], harm: replicas !== needed })
    }
    return `The rush needs ${needed} pods, and the shop gets ${furthest}.`
  },
}

export const lull: FigureDemo = {
  about:
    "The shop's load pauses, comes back, and then falls for good. The target is 50%, and the stabilization window is 5 minutes.",
  lanes: ['minute', 'the autoscaler sees', 'and scales to'],
  tests: [...WINDOW_TESTS, ...RATIO_TESTS],
  play(show) {
    const history: Proposal[] = []
    const needs = [4, 8, 2, 2, 8, 2, 2, 2].map((pods, turn) => ({ pods, atMs: turn * 2 * MINUTE_MS }))
    let replicas = 4
    const rows = needs.map(({ pods, atMs }, turn): Row => {
      const percents = Array.from({ length: replicas }, () => (pods * TARGET_PERCENT) / replicas)
      replicas = autoscale(percents, history, atMs)
      const cells = [`${atMs / MINUTE_MS}`, describe(percents), counted(replicas, 'pod')]
      const recent = needs.slice(0, turn + 1).filter((each) => each.atMs > atMs - WINDOW_MS)
      const peak = Math.max(...recent.map((each) => each.pods))
      if (replicas < pods) return { cells, damage: `The shop needs ${pods} pods, and has ${replicas}.` }
      if (replicas < peak)
        return { cells, damage: `A short drop in load takes the shop from ${peak} pods to ${replicas}.` }
      if (replicas > peak)
        return { cells, damage: `The shop pays for ${replicas} pods, although ${peak} have been enough for 5 minutes.` }
      return { cells }
    })
    return showRows(show, rows, 'The shop keeps its pods through a short drop in load, and shrinks after a long one.')
  },
}

export const readings: FigureDemo = {
  about: "Each row is a different moment in the shop's week. The target is 50%, with a tolerance of a tenth.",
  lanes: ['the moment', 'the autoscaler sees', 'and scales to'],
  tests: [
    ...RATIO_TESTS,
    'stays if the difference is small',
    'takes a usage of 0 as a measurement',
    'is careful with pods that were not measured',
    'never grows because of the past',
  ],
  play(show) {
    const moments = [
      { what: 'the load rises slowly', percents: [58, 58], justified: 3 },
      { what: 'the load barely changes', percents: [53, 53, 53], justified: 3 },
      { what: 'most pods are idle', percents: [80, 0, 0, 0], justified: 2 },
      { what: 'the metrics are down', percents: [undefined, undefined, undefined], justified: 3 },
      { what: 'one unmeasured pod may be busy', percents: [10, 10, 10, undefined], justified: 3 },
      { what: 'two unmeasured pods may be busy', percents: [40, 40, undefined, undefined], justified: 4 },
      { what: 'two unmeasured pods may be idle', percents: [60, 60, undefined, undefined], justified: 4 },
      { what: 'one unmeasured pod may be idle', percents: [70, 70, 70, undefined], justified: 4 },
      { what: 'a rush goes on', percents: [140, 140, undefined], justified: 6 },
      {
        what: 'you have just scaled down from 8',
        percents: [20, 20, 20],
        justified: 3,
        earlier: [{ atMs: 0, replicas: 8 }],
      },
    ]
    const rows = moments.map(({ what, percents, justified, earlier = [] }): Row => {
      const replicas = autoscale(percents, earlier, MINUTE_MS)
      const cells = [what, describe(percents), counted(replicas, 'pod')]
      if (replicas > justified)
        return { cells, damage: `When ${what}, the shop pays for ${replicas} pods where ${justified} would do.` }
      if (replicas < justified)
        return { cells, damage: `When ${what}, the shop may need ${justified} pods, and has only ${replicas}.` }
      return { cells }
    })
    return showRows(show, rows, 'The shop grows and shrinks only as far as the measurements justify.')
  },
}

/** One reconcile. It adds its proposal to the history, and returns the new number of pods. */
function autoscale(percents: Percents, history: Proposal[], nowMs: number): number {
  const request = REQUEST_MILLICORES
  const pods = percents.map((percent) =>
    percent === undefined ? { request } : { request, usage: (request * percent) / 100 },
  )
  const proposed = proposedReplicas(pods.length, pods, TARGET_PERCENT)
  if (proposed === undefined) return pods.length
  const wanted = stabilized(pods.length, history, proposed, nowMs, WINDOW_MS)
  history.push({ atMs: nowMs, replicas: proposed })
  // The API server refuses NaN.
  return Number.isNaN(wanted) ? pods.length : Math.min(MAX_REPLICAS, Math.max(1, wanted))
}

/** "4 at 100%, 4 unknown" */
function describe(percents: Percents): string {
  const groups = [...new Set(percents)].map((percent) => {
    const count = percents.filter((each) => each === percent).length
    return percent === undefined ? `${count} unknown` : `${count} at ${Math.round(percent)}%`
  })
  return groups.join(', ')
}
