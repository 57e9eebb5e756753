/**
 * Distributes seeds over several processes, until all are done or one of them fails.
 *
 * Each process gets the next seed when it has finished one, so a slow seed does not delay the others.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { SHORT_RUN_FLAGS } from '#loading/node-flags.ts'
import { addCounts, type WriteCounts } from '#simulation/rules/write-counts.ts'
import type { Finding } from './target.ts'

export interface SoakPlan {
  readonly target: string
  readonly from: number
  readonly seeds: number
  readonly jobs: number
  readonly steps?: readonly number[] | undefined
  readonly signal: AbortSignal
  /** Called after every seed. */
  readonly onSeed: (done: number) => void
}

export interface SoakResult {
  /** The number of seeds that passed. */
  readonly passed: number
  readonly finding?: Finding
  readonly totalMs: number
  /** Only the target `simulation` counts writes. */
  readonly counts: WriteCounts
}

/** The message of a process after each seed. Null: it passed. */
export interface SoakAnswer {
  readonly finding: Finding | null
  readonly counts: WriteCounts
}

export async function runSeeds(plan: SoakPlan): Promise<SoakResult> {
  const begunMs = performance.now()
  const workers: ChildProcess[] = []
  let next = plan.from
  let passed = 0
  let counts: WriteCounts = {}
  let finding: Finding | undefined
  const isOver = () => finding !== undefined || plan.signal.aborted || next >= plan.from + plan.seeds

  const work = () =>
    new Promise<void>((resolve, reject) => {
      const worker = fork(fileURLToPath(new URL('./worker.ts', import.meta.url)), [plan.target], {
        execArgv: [...process.execArgv, ...SHORT_RUN_FLAGS],
      })
      workers.push(worker)
      const giveNext = () => {
        if (isOver()) worker.disconnect()
        else worker.send({ seed: next++, steps: plan.steps })
      }
      worker.on('message', (answer: SoakAnswer) => {
        counts = addCounts(counts, answer.counts)
        if (answer.finding) finding = earlier(finding, answer.finding)
        else plan.onSeed(++passed)
        giveNext()
      })
      worker.on('error', reject)
      worker.on('exit', (code, signal) => {
        if (code === 0 || plan.signal.aborted) resolve()
        else reject(new Error(`a process of ${plan.target} ended with ${signal ?? code}; its output is above`))
      })
      giveNext()
    })
  const stop = () => {
    for (const worker of workers) worker.kill()
  }
  plan.signal.addEventListener('abort', stop)
  try {
    await Promise.all(Array.from({ length: Math.min(plan.jobs, plan.seeds) }, work))
  } finally {
    plan.signal.removeEventListener('abort', stop)
    stop()
  }
  return { passed, counts, ...(finding && { finding }), totalMs: performance.now() - begunMs }
}

function earlier(one: Finding | undefined, other: Finding): Finding {
  return one && one.seed < other.seed ? one : other
}
