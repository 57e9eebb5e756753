/** A running cluster for a test, which uses the same commands as a user. */
import { execFile } from 'node:child_process'
import { rmSync } from 'node:fs'
import { promisify } from 'node:util'
import { type ClusterDirectory, clusterDirectory, readJsonFile } from '#cluster/cluster-directory.ts'
import type { ClusterState } from '#cluster/supervisor.ts'

const run = promisify(execFile)

export interface TestCluster {
  readonly directory: ClusterDirectory
  /** `npm start -- --detach` with the cluster's name and flags. */
  up(): Promise<void>
  down(): Promise<void>
  /** The output of kubectl, without the last line break. */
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
    await run(process.execPath, ['kit/workshop/cli/start.mjs', command, ...args])
  }
  return {
    directory,
    npmScript,
    up: () => npmScript('up', '--name', name, '--detach', ...flags()),
    down: () => npmScript('cluster', 'down', '--name', name),
    async kubectl(...args) {
      const { stdout } = await run('kubectl', ['--kubeconfig', directory.kubeconfig, ...args])
      return stdout.trim()
    },
    state: () => readJsonFile<ClusterState>(directory.stateFile)!,
    forget: () => rmSync(directory.root, { recursive: true, force: true }),
  }
}

/** False for a zombie, too: a process that has ended, but whose parent has not read its exit code. */
export async function isRunning(pid: number): Promise<boolean> {
  const { stdout } = await run('ps', ['-o', 'stat=', '-p', String(pid)]).catch(() => ({ stdout: '' }))
  return stdout !== '' && !stdout.startsWith('Z')
}
