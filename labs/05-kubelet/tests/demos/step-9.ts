import type { Probe } from '#kit/api/objects.ts'
import { initialProbeState, isProbeDue, observeAnswer, type ProbeKind } from '#kubelet/probes.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { type Row, showRows } from '#testing/demo-rows.ts'

const PERIOD_SECONDS = 10
const DEFAULT_FAILURES = 3
const STARTED_AT_MS = Date.UTC(2026, 0, 1)
const LANES = ['time', 'the shop', 'the kubelet']
const FIRST_STATE = 'a container counts as alive and as not ready'
const COUNTING_TESTS = [
  'changes after several equal answers',
  'depends on the thresholds',
  'may be different from the last',
]

type Probes = Partial<Record<ProbeKind, Probe>>
type Condition = 'is starting' | 'works' | 'answers late' | 'hangs' | 'has no database'
type Treatment = 'kills it' | 'reports it ready' | 'reports it not ready'

const times = (count: number, condition: Condition) => Array.from({ length: count }, () => condition)

export const demo: FigureDemo = {
  about:
    'The shop sometimes answers late, and then it hangs. Its liveness and readiness probes have the default thresholds.',
  lanes: LANES,
  tests: [...COUNTING_TESTS, FIRST_STATE, 'waits for the startup probe'],
  play: (show) =>
    watch(show, { liveness: {}, readiness: {} }, [
      'works',
      ...times(2, 'answers late'),
      'works',
      'answers late',
      'works',
      ...times(3, 'hangs'),
    ]),
}

export const slowStart: FigureDemo = {
  about:
    'The shop needs 50 seconds to start, and its startup probe allows two minutes. It also has the other two probes.',
  lanes: LANES,
  tests: ['waits for the startup probe', FIRST_STATE, 'is unknown at first', ...COUNTING_TESTS],
  play: (show) =>
    watch(show, { startup: { failureThreshold: 12 }, liveness: {}, readiness: {} }, [
      ...times(5, 'is starting'),
      ...times(2, 'works'),
    ]),
}

export const initialDelay: FigureDemo = {
  about: 'The shop needs 40 seconds to start. Its liveness and readiness probes have initialDelaySeconds: 35.',
  lanes: LANES,
  tests: ['does not run before its initial delay', FIRST_STATE],
  play(show) {
    const probe = { initialDelaySeconds: 35 }
    return watch(show, { liveness: probe, readiness: probe }, [...times(4, 'is starting'), 'works'])
  },
}

export const lostDatabase: FigureDemo = {
  about:
    "The shop's database comes and goes. The startup and readiness probes check it, and both thresholds of the readiness probe are 2.",
  lanes: LANES,
  tests: [...COUNTING_TESTS, 'waits for the startup probe'],
  play: (show) =>
    watch(show, { startup: {}, readiness: { failureThreshold: 2, successThreshold: 2 } }, [
      ...times(2, 'works'),
      ...times(3, 'has no database'),
      'works',
      'has no database',
      ...times(2, 'works'),
    ]),
}

/** @param story the shop's condition at each turn of the probes */
function watch(show: Show, probes: Probes, story: readonly Condition[]): string {
  const probe = createProber(probes)
  const rows: Row[] = []
  let wasReady = false
  for (const [turn, condition] of story.entries()) {
    const seconds = turn * PERIOD_SECONDS
    const treatment = probe(condition, STARTED_AT_MS + seconds * 1000)
    const turns = turn - story.findLastIndex((other, at) => at < turn && other !== condition)
    const isReady = treatment === 'reports it ready'
    const damage =
      treatment === 'kills it'
        ? damageOfKill(condition, turns)
        : damageOfReadiness(condition, turns, probes.readiness ?? {}, { wasReady, isReady })
    rows.push({ cells: [`${seconds} s`, condition, treatment], damage })
    if (treatment === 'kills it') break
    wasReady = isReady
  }
  const outcome = story.includes('hangs') ? 'was killed only when it really hung' : 'got customers when it was ready'
  return showRows(show, rows, `The shop ${outcome}.`)
}

/** @param turns for how many turns the shop has been in this condition */
function damageOfKill(condition: Condition, turns: number): string | undefined {
  if (condition === 'is starting') return 'The shop is killed while it starts, so it never serves a customer.'
  if (condition === 'hangs' && turns >= DEFAULT_FAILURES) return undefined
  if (condition === 'hangs') return 'The shop is killed before its liveness probe has failed three times.'
  return `The shop ${condition}, and is killed although it does not hang.`
}

function damageOfReadiness(
  condition: Condition,
  turns: number,
  { successThreshold = 1, failureThreshold = DEFAULT_FAILURES }: Probe,
  { wasReady, isReady }: { wasReady: boolean; isReady: boolean },
): string | undefined {
  if (condition === 'hangs' && turns >= DEFAULT_FAILURES)
    return `The shop has hung for ${turns} probes, and is not restarted.`
  if (condition === 'works') {
    if (turns >= successThreshold) return isReady ? undefined : 'The shop works, but gets no customers.'
    return isReady && !wasReady ? 'The shop gets customers before it has proved to be stable.' : undefined
  }
  if (!wasReady || turns >= failureThreshold)
    return isReady ? `Customers are sent to a shop that ${condition}.` : undefined
  return isReady ? undefined : 'The shop gets no more customers, although its readiness probe has failed only briefly.'
}

/** Calls the step's code as `given/probes/prober.ts` does. */
function createProber(probes: Probes): (condition: Condition, nowMs: number) => Treatment {
  const kinds = Object.keys(probes) as ProbeKind[]
  const states = new Map(kinds.map((kind) => [kind, initialProbeState(kind)]))
  const resultOf = (kind: ProbeKind) => (states.has(kind) ? states.get(kind)!.result : 'success')
  return (condition, nowMs) => {
    for (const [kind, state] of states) {
      const container = { startedAtMs: STARTED_AT_MS, hasStarted: resultOf('startup') === 'success' }
      if (!isProbeDue(kind, probes[kind]!, container, nowMs)) continue
      states.set(kind, observeAnswer(state, condition === 'works' ? 'success' : 'failure', probes[kind]!))
    }
    if (resultOf('startup') === 'failure' || resultOf('liveness') === 'failure') return 'kills it'
    return resultOf('startup') === 'success' && resultOf('readiness') === 'success'
      ? 'reports it ready'
      : 'reports it not ready'
  }
}
