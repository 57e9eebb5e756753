/**
 * `npm start -- --watch` in a copy of the kit, used as a learner uses it: by saving files and reading the terminal.
 *
 * Several sources write to this terminal, each at its own speed: the logs of the components, and the loads and tests of
 * each lab. So a test may expect an order only within one source. Before it saves again, it must also wait for each
 * message of the last save that it could mistake for one of the next.
 */
import { execFile, spawn } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { clusterDirectory, readJsonFile } from '#cluster/data/cluster-directory.ts'
import type { ClusterState } from '#cluster/data/cluster-state.ts'
import { renameSync } from '#kit/system/files.mjs'
import { solutionFile } from '#loading/whose-file.ts'

const TIMEOUT_MS = 240_000
const LOOK_EVERY_MS = 50
/** For this long, the terminal holds back the output of new code that is still being loaded. */
const HOLD_OUTPUT_MS = 5_000
/** What a component has printed or called. Such a line can come between any two messages. */
const LINES_FROM_LOGS = /^\S+ (\||has called your) .*\n/gm

export type WatchedCluster = ReturnType<typeof watchedCluster>

/** @param root of the copy */
export function watchedCluster(root: string, name: string, environment: NodeJS.ProcessEnv = process.env) {
  const options = { cwd: root, env: { ...environment, NO_COLOR: '1' } }
  const directory = clusterDirectory(name, root)
  /** Each start has its own, because the process of the last one may still be ending. */
  let terminal = { output: '', hasEnded: false }

  /**
   * Waits for a text that has come since the last start or save, even if lines from the logs interrupt it. Resolves with
   * all output since then.
   */
  async function says(text: RegExp): Promise<string> {
    const deadlineMs = performance.now() + TIMEOUT_MS
    for (;;) {
      const { output, hasEnded } = terminal
      if (text.test(output) || text.test(output.replace(LINES_FROM_LOGS, ''))) return output
      if (hasEnded || performance.now() > deadlineMs) throw new Error(`The terminal lacks ${text}:\n${output}`)
      await sleep(LOOK_EVERY_MS)
    }
  }

  /** Waits for the line about a load, and for output of the new code. That output comes second, unless the load is slow. */
  async function loadsAndPrints(load: RegExp, printed: RegExp): Promise<void> {
    await says(load)
    const output = await says(printed)
    const loadAt = output.search(load)
    const seconds = Number(/\(([\d.]+) s\)/.exec(output.slice(loadAt))![1])
    if (seconds * 1000 < HOLD_OUTPUT_MS && output.search(printed) < loadAt) {
      throw new Error(`The terminal has ${printed} before ${load}:\n${output}`)
    }
  }

  /** By renaming, as many editors do. On Windows, the rename waits while the cluster is reading the file. */
  function save(file: string, text: string): void {
    terminal.output = ''
    writeFileSync(join(root, `${file}.draft`), text)
    renameSync(join(root, `${file}.draft`), join(root, file))
  }

  return {
    directory,
    says,
    loadsAndPrints,
    save,
    /** Saves our solution of this file, with one more line at the beginning of a function. */
    saveWithLine(file: string, symbol: string, line: string): void {
      const solution = readFileSync(join(root, solutionFile(file)), 'utf8')
      const head = new RegExp(`^export (async )?function ${symbol}\\b[^]*?\\{$`, 'm')
      if (!head.test(solution)) throw new Error(`${file} has no function ${symbol}.`)
      save(
        file,
        solution.replace(head, (found) => `${found}\n  ${line}`),
      )
    },
    /** Resolves with the output when the cluster is ready. */
    start(...flags: string[]): Promise<string> {
      const own = { output: '', hasEnded: false }
      terminal = own
      const child = spawn(process.execPath, ['cli/start.mjs', 'up', '--name', name, '--watch', ...flags], options)
      for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (own.output += text))
      child.on('close', () => (own.hasEnded = true))
      return says(/Ready in[\s\S]*Save a file/)
    },
    /** `npm run cluster`. Resolves with its output, whatever its exit code is. */
    command: (...args: string[]) =>
      new Promise<string>((resolve) => {
        const words = ['cli/start.mjs', 'cluster', ...args, '--name', name]
        execFile(process.execPath, words, options, (_, stdout, stderr) => resolve(stdout + stderr))
      }),
    components: () => readJsonFile<ClusterState>(directory.stateFile)!.components,
  }
}
