/**
 * From samples to figures: the median of our results, beside the median of the real program.
 *
 * Guarantee: a figure exists only if ours was measured in this run. The reference was either measured in the same run, or recorded on
 * another machine, and the page says which.
 */

/** Of rates more is better, of everything else less. */
export type Unit = 'per second' | 'ms' | 's' | 'MB' | 'times'

export interface Measured {
  /** In the figure's unit. */
  readonly value: number
  readonly p50Ms?: number
  readonly p99Ms?: number
  /** Processor time of the server for one operation, in microseconds. */
  readonly cpuMicros?: number
}

/** One measurement. There can be several with the same `what`. */
export interface Sample extends Measured {
  /** "put, 64 clients" */
  readonly what: string
  readonly unit: Unit
  /** The real program, such as "etcd 3.4.23". Left out: ours. */
  readonly by?: string | undefined
}

export interface Reference extends Measured {
  readonly name: string
  readonly origin: 'measured' | 'recorded'
}

export interface Figure {
  readonly what: string
  readonly unit: Unit
  readonly ours: Measured
  readonly reference?: Reference
  /** Ours divided by the reference. */
  readonly ratio?: number
}

export function figuresOf(samples: readonly Sample[]): Figure[] {
  return [...new Set(samples.map(({ what }) => what))].flatMap((what) => {
    const about = samples.filter((sample) => sample.what === what)
    const ours = medianOf(about.filter(({ by }) => by === undefined))
    if (!ours) return []
    const real = medianOf(about.filter(({ by }) => by !== undefined))
    const reference: Reference | undefined = real
      ? { name: real.by!, origin: 'measured', ...measuredOf(real) }
      : recordedFor(what)
    const figure = { what, unit: ours.unit, ours: measuredOf(ours) }
    return [reference ? { ...figure, reference, ratio: ours.value / reference.value } : figure]
  })
}

function medianOf(samples: readonly Sample[]): Sample | undefined {
  return [...samples].sort((a, b) => a.value - b.value)[Math.floor(samples.length / 2)]
}

function measuredOf({ what: _what, unit: _unit, by: _by, ...measured }: Sample): Measured {
  return measured
}

/**
 * Results of Kubernetes 1.32 on a machine with two cores, over loopback, by the beginning of a figure's name. They stand in for programs
 * that are not installed.
 */
const RECORDED: Readonly<Record<string, number>> = {
  'create ConfigMap, 1 client,': 272,
  'create ConfigMap, 32 clients,': 1_445,
  'merge-patch ConfigMap, 16 clients,': 1_208,
  'delete ConfigMap, 32 clients,': 1_695,
  'get pod, 32 clients,': 2_740,
  'list 2,000 pods,': 47,
  'events to 100 watchers,': 20_700,
  'memory at rest,': 370,
  'node affinity: 2,000 pods, 1,000 nodes': 152,
  'node affinity: 2,000 pods, 5,000 nodes': 153,
  'taints: 2,000 pods, 1,000 nodes': 158,
  'taints: 2,000 pods, 5,000 nodes': 175,
  'zone spread: 2,000 pods, 1,000 nodes': 102,
  'zone spread: 2,000 pods, 5,000 nodes': 104,
  'host anti-affinity: 1,000 pods, 1,000 nodes': 80,
  'host anti-affinity: 1,000 pods, 5,000 nodes': 102,
}

function recordedFor(what: string): Reference | undefined {
  // As its project published it.
  if (what === 'cold start, docker runtime') return { name: 'k3d', origin: 'recorded', value: 27 }
  const name = Object.keys(RECORDED).find((start) => what.startsWith(start))
  return name === undefined ? undefined : { name: 'Kubernetes 1.32', origin: 'recorded', value: RECORDED[name]! }
}
