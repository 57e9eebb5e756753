/** A running cluster for a test, which uses the same commands as a user. */
import { execFile } from 'node:child_process'
import { rmSync } from 'node:fs'
import { promisify } from 'node:util'
import { expect } from 'vitest'
import { type ClusterDirectory, clusterDirectory, readJsonFile } from '#cluster/data/cluster-directory.ts'
import type { ClusterState } from '#cluster/data/cluster-state.ts'

const run = promisify(execFile)

/** The answers of the big and the small API server to a request that etcd has lost in an election. */
const LOST_IN_ELECTION = /etcdserver: (request timed out|leader changed|no leader)|etcd has not answered/
/** The errors of a creation and of a deletion that have had their effect already. A failed command names itself. */
const DONE_ALREADY = [/already exists/, /\bkubectl .*\bdelete [\s\S]*\(NotFound\)/]
const MAX_ATTEMPTS = 5
/** An election costs one or two retries, and a busy machine has one now and then. */
const MAX_RETRIES_IN_FILE = 10

export interface TestCluster {
  readonly directory: ClusterDirectory
  /** `npm start -- --detach` with the cluster's name and flags. Afterwards, all nodes accept pods. */
  up(): Promise<void>
  down(): Promise<void>
  /** The output of kubectl, without the last line break. An election of etcd does not make it fail. */
  kubectl(...args: string[]): Promise<string>
  /** The state of the running cluster. */
  state(): ClusterState
  npmScript(command: string, ...args: string[]): Promise<void>
  /** Removes the data of the stopped cluster. */
  forget(): void
}

export function createTestCluster(name: string, flags: () => readonly string[] = () => []): TestCluster {
  const directory = clusterDirectory(name)
  const npmScript = async (command: string, ...args: string[]): Promise<void> => {
    await run(process.execPath, ['cli/start.mjs', command, ...args])
  }
  return {
    directory,
    npmScript,
    up: () => npmScript('up', '--name', name, '--detach', ...flags()),
    down: () => npmScript('cluster', 'down', '--name', name),
    async kubectl(...args) {
      const result = await despiteElections(() => run('kubectl', ['--kubeconfig', directory.kubeconfig, ...args]))
      return result?.stdout.trim() ?? ''
    },
    state: () => readJsonFile<ClusterState>(directory.stateFile)!,
    forget: () => rmSync(directory.root, { recursive: true, force: true }),
  }
}

/** By the path of the test file, because files may share this module. */
const retriesByFile = new Map<string | undefined, number>()

/**
 * If etcd's leader stands still for a second, the other members elect a new one, and the requests of that moment fail.
 * Kubernetes does that, too, so every client must send such a request again, and kubectl leaves that to its user.
 *
 * Only the request is repeated, never an assertion. Each retry is printed and counted, and too many of them fail the
 * test. Every other error is thrown.
 *
 * @returns undefined if a write has had its effect, but its answer was lost
 */
export async function despiteElections<Result>(request: () => Promise<Result>): Promise<Result | undefined> {
  const { testPath } = expect.getState()
  for (let attempt = 1; ; attempt++) {
    try {
      return await request()
    } catch (error) {
      if (attempt > 1 && DONE_ALREADY.some((answer) => answer.test(String(error)))) return undefined
      if (!LOST_IN_ELECTION.test(String(error)) || attempt === MAX_ATTEMPTS) throw error
      const retries = (retriesByFile.get(testPath) ?? 0) + 1
      retriesByFile.set(testPath, retries)
      if (retries > MAX_RETRIES_IN_FILE) {
        throw new Error(`etcd has lost ${retries} requests of this test file. It seems to stall.`, { cause: error })
      }
      console.warn(`RETRY ${retries} of at most ${MAX_RETRIES_IN_FILE} in ${testPath}: ${error}`)
    }
  }
}

/** False for a zombie, too: a process that has ended, but whose parent has not read its exit code. */
export async function isRunning(pid: number): Promise<boolean> {
  const { stdout } = await run('ps', ['-o', 'stat=', '-p', String(pid)]).catch(() => ({ stdout: '' }))
  return stdout !== '' && !stdout.startsWith('Z')
}
