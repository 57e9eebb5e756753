/** `npm start -- --watch` in a copy of the kit, used as a learner uses it: by saving files and reading the terminal. */
import { execFile, spawn } from 'node:child_process'
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { clusterDirectory, readJsonFile } from '#cluster/data/cluster-directory.ts'
import type { ClusterState } from '#cluster/data/cluster-state.ts'
import { solutionFile } from '#loading/whose-file.ts'

const TIMEOUT_MS = 240_000

export type WatchedCluster = ReturnType<typeof watchedCluster>

/** @param root of the copy */
export function watchedCluster(root: string, name: string, environment: NodeJS.ProcessEnv = process.env) {
  const options = { cwd: root, env: { ...environment, NO_COLOR: '1' } }
  const directory = clusterDirectory(name, root)
  let output = ''
  let hasEnded = false

  /** Waits for a text that has come since the last start or save. Resolves with all output since then. */
  async function says(text: RegExp): Promise<string> {
    const deadlineMs = performance.now() + TIMEOUT_MS
    while (!text.test(output)) {
      if (hasEnded || performance.now() > deadlineMs) throw new Error(`The terminal lacks ${text}:\n${output}`)
      await sleep(10)
    }
    return output
  }

  /** By renaming, as many editors do. */
  function save(file: string, text: string): void {
    output = ''
    writeFileSync(join(root, `${file}.draft`), text)
    renameSync(join(root, `${file}.draft`), join(root, file))
  }

  return {
    directory,
    says,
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
      output = ''
      hasEnded = false
      const child = spawn(process.execPath, ['cli/start.mjs', 'up', '--name', name, '--watch', ...flags], options)
      for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text))
      child.on('close', () => (hasEnded = true))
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
