/**
 * Runs the judge: a process of its own for each lab of a submission, so that its tests can neither stop nor outlive the batch. It has
 * a process group, a clean environment, a deadline, and a cap on what it may print.
 */
import { spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { tmpdir } from 'node:os'
import type { Readable } from 'node:stream'
import { killGroup, OWN_GROUP } from '#kit/system/processes.ts'
import type { Bounds } from './sandbox/isolate.ts'

export interface Execution {
  /** Output of the program on file descriptor 3, which is for the judge's report. */
  readonly report: string
  /** The last of what it printed. */
  readonly output: string
  readonly ended: 'exit' | 'timeout' | 'output'
  readonly exitCode: number | undefined
  /** Shifts the seeds of random tests. The submission does not know it. */
  readonly seed: number
}

const KEPT_OUTPUT = 4_000

/** Runs Node with these arguments in a folder. Resolves once nothing of the process group is left. */
export function runJudge(folder: string, nodeArgs: readonly string[], bounds: Bounds): Promise<Execution> {
  const seed = bounds.seed ?? randomInt(1, 2 ** 32)
  const child = spawn(process.execPath, nodeArgs, {
    cwd: folder,
    ...OWN_GROUP,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    env: {
      PATH: process.env.PATH,
      HOME: folder,
      TMPDIR: tmpdir(),
      LANG: 'C.UTF-8',
      NO_COLOR: '1',
      RUN_SEED: String(seed),
      // The Docker Engine for sandboxes, and for tests that need containers.
      ...Object.fromEntries(Object.entries(process.env).filter(([name]) => name.startsWith('DOCKER_'))),
    },
  })
  let ended: Execution['ended'] = 'exit'
  let report = ''
  let output = ''
  let bytes = 0
  const kill = () => killGroup(child)
  const stop = (why: Execution['ended']) => {
    if (ended === 'exit') ended = why
    kill()
  }
  const listen = (stream: Readable, keep: (text: string) => void) => {
    stream.setEncoding('utf8').on('data', (text: string) => {
      bytes += text.length
      if (bytes > bounds.outputBytes) stop('output')
      else keep(text)
    })
  }
  for (const stream of [child.stdout, child.stderr]) {
    listen(stream as Readable, (text) => {
      output = (output + text).slice(-KEPT_OUTPUT)
    })
  }
  listen(child.stdio[3] as Readable, (text) => {
    report += text
  })
  const timer = setTimeout(() => stop('timeout'), bounds.timeoutMs)
  bounds.signal?.addEventListener('abort', kill)
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    // A straggler of the group would hold the pipes open: end it as soon as the program itself has ended.
    child.on('exit', kill)
    child.on('close', (code) => {
      clearTimeout(timer)
      bounds.signal?.removeEventListener('abort', kill)
      const exitCode = ended === 'exit' ? (code ?? undefined) : undefined
      resolve({ report, output, ended, exitCode, seed })
    })
  })
}
