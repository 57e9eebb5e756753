/** A running cluster for a test, which uses the same commands as a user. */
import { execFile } from 'node:child_process'
import { rmSync } from 'node:fs'
import { promisify } from 'node:util'
import { type ClusterDirectory, clusterDirectory, readJsonFile } from '#cluster/cluster-directory.ts'
import { LAB_OF_PROGRAM } from '#cluster/components.ts'
import type { ClusterState } from '#cluster/supervisor.ts'
import type { Node } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { askUntil, eventually } from '#testing/eventually.ts'

const run = promisify(execFile)

/** The answers of the big and the small API server to a request that etcd has lost in an election. */
const LOST_IN_ELECTION = /etcdserver: (request timed out|leader changed|no leader)|etcd has not answered/
/** The answers to a write that has had its effect already. */
const DONE_ALREADY = /already exists|\(NotFound\)/
const MAX_ATTEMPTS = 5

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
    await run(process.execPath, ['kit/workshop/cli/start.mjs', command, ...args])
  }
  return {
    directory,
    npmScript,
    async up() {
      await npmScript('up', '--name', name, '--detach', ...flags())
      await untilPodsAreAccepted(directory)
    },
    down: () => npmScript('cluster', 'down', '--name', name),
    async kubectl(...args) {
      const result = await despiteElections(() => run('kubectl', ['--kubeconfig', directory.kubeconfig, ...args]))
      return result?.stdout.trim() ?? ''
    },
    state: () => readJsonFile<ClusterState>(directory.stateFile)!,
    forget: () => rmSync(directory.root, { recursive: true, force: true }),
  }
}

/**
 * `npm start` does not wait for the controllers. Until they have begun, pods are refused because their service account
 * is missing, and new nodes have a taint. The small controllers do neither of these tasks.
 */
export async function untilPodsAreAccepted(directory: ClusterDirectory): Promise<void> {
  const { small, components } = readJsonFile<ClusterState>(directory.stateFile)!
  if (small?.includes(LAB_OF_PROGRAM['kube-controller-manager']) || !components['kube-controller-manager']) return
  const isTainted = ({ spec }: Node) => spec?.taints?.some(({ key }) => key === 'node.kubernetes.io/not-ready')
  const client = createApiClient(loadKubeconfig(directory.kubeconfig))
  try {
    await eventually(() => client.get(resources.serviceAccounts, { namespace: 'default', name: 'default' }))
    await askUntil(
      () => client.list<Node>(resources.nodes),
      ({ items }) => !items.some(isTainted),
    )
  } finally {
    client.close()
  }
}

/**
 * If etcd's leader stands still for a second, the other members elect a new one, and the requests of that moment fail.
 * Such a request is sent again, as a user would do it. Every other error is thrown.
 *
 * @returns undefined if a write has had its effect, but its answer was lost
 */
export async function despiteElections<Result>(request: () => Promise<Result>): Promise<Result | undefined> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await request()
    } catch (error) {
      if (LOST_IN_ELECTION.test(String(error)) && attempt < MAX_ATTEMPTS) continue
      if (attempt > 1 && DONE_ALREADY.test(String(error))) return undefined
      throw error
    }
  }
}

/** False for a zombie, too: a process that has ended, but whose parent has not read its exit code. */
export async function isRunning(pid: number): Promise<boolean> {
  const { stdout } = await run('ps', ['-o', 'stat=', '-p', String(pid)]).catch(() => ({ stdout: '' }))
  return stdout !== '' && !stdout.startsWith('Z')
}
