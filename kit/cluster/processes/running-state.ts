/** Which processes of a cluster run. Nothing here talks to Docker, so that commands which only look start quickly. */
import { join, sep } from 'node:path'
import { readLock } from '#kit/system/lock-file.ts'
import { ownPlace } from '#kit/system/process-identity.ts'
import { commandLine } from '#kit/system/processes.ts'
import { listComponents, runtimeComponent } from '../components/component-list.ts'
import { type ClusterDirectory, checkAccess, nameFlag, readJsonFile } from '../data/cluster-directory.ts'
import type { ClusterState } from '../data/cluster-state.ts'
import { isGone, isSameFolder } from '../data/other-folders.ts'
import { CRI_RUNTIMES } from '../data/runtime-names.ts'
import { isListening } from './control-socket.ts'

/** The state of a cluster whose supervisor runs, or undefined. Throws if it belongs to another user. */
export async function runningState(directory: ClusterDirectory): Promise<ClusterState | undefined> {
  checkAccess(directory)
  const state = readState(directory)
  return state && (await hasSupervisor(directory, state)) ? state : undefined
}

/**
 * Components that still run after their supervisor was killed. They are not restarted when they exit. On Windows, there
 * are none: they end with their supervisor.
 */
export async function orphanedComponents(
  directory: ClusterDirectory,
): Promise<{ readonly name: string; readonly pid: number }[]> {
  const state = readState(directory)
  if (!state || state.container || (await hasSupervisor(directory, state))) return []
  return Object.entries(state.components).flatMap(([name, { pid }]) =>
    pid !== undefined && isComponent(pid, directory, state) ? [{ name, pid }] : [],
  )
}

/** A damaged file counts as none, and so does one that was copied from another cluster. The next start replaces it. */
export function readState({ root, stateFile }: ClusterDirectory): ClusterState | undefined {
  const state = readJsonFile<ClusterState>(stateFile)
  const isWhole = Number.isInteger(state?.supervisorPid) && Object.values(state?.components ?? [null]).every(Boolean)
  const folder = state?.folder ?? root
  const isOwn = isSameFolder(folder, root) || isGone(folder)
  return isWhole && isOwn ? state : undefined
}

/** Whether this process is a component of the cluster: it runs one of the programs in the cluster's folder. */
export function isComponent(pid: number, { root }: ClusterDirectory, { folder = root }: ClusterState): boolean {
  return commandLine(pid).includes(join(folder, 'programs', sep))
}

/** The lock may have been removed, and so may the socket, by a program that cleans up temporary files. */
async function hasSupervisor({ root }: ClusterDirectory, state: ClusterState): Promise<boolean> {
  const { supervisorPid, pidNamespace, controlSocket, startedAt } = state
  const lock = readLock(root, supervisorPid)
  if (typeof lock !== 'string' && lock.elsewhere !== undefined) return false
  // A container may share the socket with us, but the id of its supervisor is that of another process here.
  if (pidNamespace !== undefined && pidNamespace !== ownPlace().pidNamespace) return false
  // If this process is younger than the state, it has only got the supervisor's id.
  if (supervisorPid === process.pid) return !(performance.timeOrigin > Date.parse(startedAt))
  return typeof lock !== 'string' || isListening(controlSocket)
}

export function noSuchComponent(component: string, known: readonly string[]): string {
  const list = known.length > 0 ? `It has ${known.join(', ')}.` : 'It has none yet.'
  return `The cluster has no component "${component}". ${list}`
}

export function stoppedNote(cluster: string, component: string): string {
  return `${component} is stopped. To start it again: npm run cluster -- start ${component}${nameFlag(cluster)}`
}

export function switchedOffNote(cluster: string, node: string): string {
  return `${node} is switched off. To switch it on: npm run cluster -- start ${node}${nameFlag(cluster)}`
}

/** A note for each node and component that the user has stopped, and may have forgotten since. */
export function stoppedNotes(cluster: string, state: ClusterState): string[] {
  const stopped = Object.entries(state.components).flatMap(([name, { stopped }]) => (stopped ? [name] : []))
  return [
    ...(state.nodesOff ?? []).map((node) => switchedOffNote(cluster, node)),
    ...stopped.filter((name) => !switchedOffNodeOf(name, state)).map((name) => stoppedNote(cluster, name)),
  ]
}

/** The node of this component, if that node is switched off. */
export function switchedOffNodeOf(
  component: string,
  { nodesOff = [] }: { readonly nodesOff?: readonly string[] | undefined },
): string | undefined {
  return nodesOff.find((node) => componentsOfNode(node).includes(component))
}

/** The names that its kubelet, its kube-proxy and its container runtime have, if the cluster has these components. */
export function componentsOfNode(node: string): string[] {
  const components = [...listComponents([], [node]), ...CRI_RUNTIMES.map((runtime) => runtimeComponent(runtime, node))]
  return components.flatMap((component) => (component.node ? [component.name] : []))
}
