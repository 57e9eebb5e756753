/**
 * Plays runs of the examination in a thread.
 *
 * Guarantee: each run ends. If the learner's code loops or ends the thread, that is the run's failure, and the next run
 * gets a new thread. Only CPU time counts, so a busy machine fails nobody.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { describeError } from '#kit/contracts/log.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { LoopPlace } from '#loading/loop-limit.ts'
import type { PlayWith } from '#shop/exam/investigate.ts'
import type { ExamRun } from '#shop/exam/run.ts'
import type { RunNews, RunRequest } from '#shop/exam/serve-runs.ts'
import { bundleExam, type ExamFiles } from './bundle-exam.ts'

export interface ExamThread extends AsyncDisposable {
  readonly play: PlayWith
}

/** Such a run cannot be shortened, because the thread has taken its story with it. */
export const CODE_RETURNS = 'No component blocks or ends the simulation'

/** Right code needs some milliseconds for a simulated second. */
const STANDSTILL_CPU_MS = 10_000
const LOOK_EVERY_MS = 500
const HEAP_MB = 1_024

export async function startExamThread(files: ExamFiles, manifest: string): Promise<ExamThread> {
  const cache = join(repositoryRoot, 'node_modules', '.cache')
  mkdirSync(cache, { recursive: true })
  const program = join(mkdtempSync(join(cache, 'exam-')), 'exam.mjs')
  writeFileSync(program, await bundleExam(files, program))
  let worker: Worker | undefined
  async function stop(): Promise<void> {
    await worker?.terminate()
    worker = undefined
  }
  return {
    async play(own, plan) {
      worker ??= startWorker(program)
      const run = await runIn(worker, { files: own, plan, manifest })
      if (run.violation?.rule === CODE_RETURNS) await stop()
      return run
    },
    async [Symbol.asyncDispose]() {
      await stop()
      rmSync(join(program, '..'), { recursive: true, force: true })
    },
  }
}

function startWorker(program: string): Worker {
  const worker = new Worker(program, {
    execArgv: ['--enable-source-maps'],
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MB, maxYoungGenerationSizeMb: 192 },
    stdout: true,
    stderr: true,
  })
  // What the components print in hundreds of runs would bury the report.
  worker.stdout.resume()
  worker.stderr.resume()
  // An error between two runs must not end the command.
  return worker.on('error', () => {})
}

async function runIn(worker: Worker, request: RunRequest): Promise<ExamRun> {
  const { promise, resolve } = Promise.withResolvers<ExamRun>()
  const fail = (message: string) =>
    resolve({ steps: [], story: [], violation: { rule: CODE_RETURNS, message, timeline: [], errors: [] } })
  let hasProgressed = true
  let progressCpuMs = 0

  function onNews(news: RunNews): void {
    hasProgressed = true
    if (news.type === 'end') resolve(news.run)
    if (news.type === 'endless loop') fail(describeLoop(news.place))
  }
  async function lookForStandstill(): Promise<void> {
    const { user, system } = await worker.cpuUsage()
    const cpuMs = (user + system) / 1000
    if (hasProgressed) progressCpuMs = cpuMs
    hasProgressed = false
    if (cpuMs - progressCpuMs < STANDSTILL_CPU_MS) return
    fail(
      `The code has computed for ${STANDSTILL_CPU_MS / 1000} s, and no simulated second has passed. Does it ever wait?`,
    )
  }
  const onError = (error: unknown) => fail(`An error has ended the simulation: ${describeError(error)}`)
  const onExit = (code: number) => fail(`The code has ended the simulation, with the exit code ${code}`)

  const timer = setInterval(() => lookForStandstill().catch(() => {}), LOOK_EVERY_MS)
  worker.on('message', onNews).on('error', onError).on('exit', onExit).postMessage(request)
  try {
    return await promise
  } finally {
    clearInterval(timer)
    worker.off('message', onNews).off('error', onError).off('exit', onExit)
  }
}

function describeLoop({ file, line, symbol }: LoopPlace): string {
  return `The loop ${symbol ? `in ${symbol} ` : ''}at ${file}:${line} does not end, and no simulated time passes`
}
