/**
 * A benchmark has a name, a description, and a run that reports samples.
 *
 * It registers everything that it starts with `context.cleanup`, so that nothing is left after an error or Ctrl-C. Between steps, it checks
 * `context.signal`, so that it stops soon after Ctrl-C.
 */
import { describeError } from '#kit/contracts/log.ts'
import { type Figure, figuresOf, type Sample } from './figures.ts'

export interface Benchmark {
  /** As in `npm run bench -- <name>`. */
  readonly name: string
  /** The labs that `--mine` replaces in this benchmark. Default: none. */
  readonly labs?: readonly number[]
  /** The measured property, in one sentence. */
  readonly about: string
  run(context: BenchContext): Promise<void>
}

export interface BenchContext {
  /** A short run: smaller loads, fewer rounds. Its figures scatter more. */
  readonly quick: boolean
  /** The learner's labs, "3" or "1,4" or "all"; undefined: all solutions. */
  readonly mine: string | undefined
  /** Aborted by Ctrl-C. */
  readonly signal: AbortSignal
  /** Shows the current step. */
  progress(what: string): void
  /** Measures one row of the table. If that fails, a note says why, and the next rows are measured all the same. */
  row(what: string, measure: () => Promise<void>): Promise<void>
  /** Reports a sample. A value that is not a number is left out: this system cannot measure it. */
  measured(sample: Sample): void
  /** Adds a sentence under the table. */
  note(sentence: string): void
  /** Runs when the benchmark has ended, for any reason; the last one registered first. */
  cleanup(undo: () => unknown): void
}

export interface BenchmarkResult {
  readonly name: string
  readonly about: string
  readonly status: 'measured' | 'failed' | 'interrupted'
  readonly tookSeconds: number
  readonly figures: readonly Figure[]
  readonly notes: readonly string[]
}

export type RunOptions = Pick<BenchContext, 'quick' | 'mine' | 'signal' | 'progress'>

export async function runBenchmark({ name, about, run }: Benchmark, options: RunOptions): Promise<BenchmarkResult> {
  const { signal, progress } = options
  const samples: Sample[] = []
  const notes = new Set<string>()
  const undos: (() => unknown)[] = []
  const context: BenchContext = {
    ...options,
    async row(what, measure) {
      progress(what)
      try {
        await measure()
      } catch (error) {
        signal.throwIfAborted()
        notes.add(`${what}: not measured. ${describeError(error)}`)
      }
    },
    measured: (sample) => void (Number.isNaN(sample.value) || samples.push(sample)),
    note: (sentence) => void notes.add(sentence),
    cleanup: (undo) => void undos.push(undo),
  }
  const startMs = performance.now()
  let status: BenchmarkResult['status'] = 'measured'
  try {
    await run(context)
  } catch (error) {
    status = signal.aborted ? 'interrupted' : 'failed'
    if (!signal.aborted) notes.add(describeError(error))
  }
  for (const undo of undos.reverse()) {
    try {
      await undo()
    } catch (error) {
      notes.add(`While cleaning up: ${describeError(error)}`)
    }
  }
  const tookSeconds = (performance.now() - startMs) / 1000
  return { name, about, status, tookSeconds, figures: figuresOf(samples), notes: [...notes] }
}
