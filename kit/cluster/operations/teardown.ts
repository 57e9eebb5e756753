/**
 * Removes what a cluster left on the machine: processes, containers, network, and the files of pods' Secrets. Its data
 * stays, so that the next start resumes.
 *
 * Ids are reused after a crash or a reboot. So a process of `state.json` is only ended when it is certainly ours: it
 * listens on the control socket, or its command line names this cluster's directory.
 */
import { existsSync, rmSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { describeError } from '#kit/contracts/log.ts'
import { isAlive } from '#kit/system/processes.ts'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import { lastStartOf, recordFailure } from '../data/last-start.ts'
import { removeSecretsInFolder } from '../data/pod-secrets.ts'
import { createEngineClient } from '../engine/engine-client.ts'
import { engineAddress } from '../engine/engine-place.ts'
import { volumeOf } from '../host/host-volume.ts'
import { runChoreOnData } from '../host/volume-data.ts'
import { ownerElsewhere, removeClusterOf } from '../network/ownership.ts'
import { askToStop, removeDeadSocket } from '../processes/control-socket.ts'
import { demandRightsFor, orphanedComponents, readState, runningState } from '../processes/running-state.ts'
import { removeRuntimeRemains } from '../runtimes/runtime-remains.ts'
import { handOverCluster } from './hand-over-cluster.ts'

const SUPERVISOR_GRACE_MS = 30_000
const KILLED_GRACE_MS = 10_000

export interface TearDownReport {
  readonly found: 'running' | 'leftovers' | 'nothing'
  /** Another folder whose cluster has the same name. It is left alone. */
  readonly sameNameElsewhere?: string | undefined
  /** The address of the engine of the last start, if containers may be left there. */
  readonly unreachedEngine?: string | undefined
  /** Whether the engine of this terminal answers. */
  readonly hasEngine: boolean
}

/** Stops a running cluster and cleans up after a crashed one. */
export async function tearDown(directory: ClusterDirectory): Promise<TearDownReport> {
  const running = await runningState(directory)
  demandRightsFor(directory)
  if (running) {
    if (!(await askToStop(running.controlSocket))) signal(running.supervisorPid, 'SIGTERM')
    await untilGone([running.supervisorPid], SUPERVISOR_GRACE_MS)
    if (isAlive(running.supervisorPid)) signal(running.supervisorPid, 'SIGKILL')
    await untilGone([running.supervisorPid], KILLED_GRACE_MS)
  }
  // A supervisor removes this file last, and only if it has removed the containers from its own engine.
  const hasCleanedUp = running !== undefined && !existsSync(directory.stateFile)
  const processes = await killLeftoverProcesses(directory)
  const docker = createEngineClient()
  const withDocker = await answers(docker)
  const containers = withDocker ? await removeClusterOf(docker, directory) : 0
  await removeRuntimeRemains(directory)
  rmSync(directory.stateFile, { force: true })
  recordFailure(directory, undefined)
  const lastEngine = lastStartOf(directory)?.engine
  const isReached = hasCleanedUp || containers > 0 || (withDocker && lastEngine === engineAddress())
  // A host container that shut down normally has already removed the containers and Secrets.
  if (isReached || !lastEngine) await removePodSecrets(docker, directory, containers > 0)
  handOverCluster(directory)
  return {
    found: running ? 'running' : processes + containers > 0 ? 'leftovers' : 'nothing',
    sameNameElsewhere: withDocker ? await ownerElsewhere(docker, directory) : undefined,
    unreachedEngine: isReached ? undefined : lastEngine,
    hasEngine: withDocker,
  }
}

/** Removes the cluster's containers and network, and with them the nodes' own runtimes. */
export async function removeNodes(docker: Dockerode, directory: ClusterDirectory): Promise<void> {
  await removeClusterOf(docker, directory)
  await removeRuntimeRemains(directory)
}

/** For a cluster whose containers are gone. A failure is only reported, because the cluster must stop in any case. */
export async function removePodSecrets(
  docker: Dockerode,
  directory: ClusterDirectory,
  alsoInVolume: boolean,
): Promise<void> {
  try {
    await removeSecretsInFolder(directory.data)
    const volume = alsoInVolume ? volumeOf(directory)?.name : undefined
    if (!volume) return
    // In a copy of a folder, the record may name the volume of an original that runs.
    const users = await docker.listContainers({ filters: { volume: [volume] } })
    if (users.length === 0) await runChoreOnData(docker, directory, volume, 'remove-secrets')
  } catch (error) {
    console.error(`Files with Secrets and tokens of pods may be left in the cluster's data: ${describeError(error)}`)
  }
}

/** Ends components that outlived their supervisor, and waits until their ports are free. @returns how many there were. */
export async function killLeftoverProcesses(directory: ClusterDirectory): Promise<number> {
  const pids = (await orphanedComponents(directory)).map(({ pid }) => pid)
  for (const pid of pids) signal(pid, 'SIGKILL')
  await untilGone(pids, KILLED_GRACE_MS)
  await removeDeadSocket(readState(directory)?.controlSocket)
  return pids.length
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name)
  } catch {
    // It has ended already.
  }
}

async function untilGone(pids: readonly number[], timeoutMs: number): Promise<void> {
  const deadlineMs = Date.now() + timeoutMs
  while (Date.now() < deadlineMs && pids.some(isAlive)) await sleep(50)
}

async function answers(docker: Dockerode): Promise<boolean> {
  return docker.ping().then(
    () => true,
    () => false,
  )
}
