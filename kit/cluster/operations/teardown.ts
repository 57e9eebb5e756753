/**
 * Removes what a cluster left on the machine: processes, containers, network, and the files of pods' Secrets. Its data
 * stays, so that the next start resumes.
 *
 * Ids are reused after a crash or a reboot. So a process of `state.json` is only ended when it is certainly ours: it
 * holds the cluster's lock, listens on the control socket, or runs a program of this cluster's folder.
 */
import { existsSync, rmSync } from 'node:fs'
import type Dockerode from 'dockerode'
import { describeError } from '#kit/contracts/log.ts'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import { lastStartOf, recordFailure } from '../data/last-start.ts'
import { removeSecretsInFolder } from '../data/pod-secrets.ts'
import { createEngineClient } from '../engine/engine-client.ts'
import { engineAddress } from '../engine/engine-place.ts'
import { volumeOf } from '../host/host-volume.ts'
import { runChoreOnData } from '../host/volume-data.ts'
import { ownerElsewhere, removeClusterOf } from '../network/ownership.ts'
import { asStuckNetwork, StuckNetwork } from '../network/remove-cluster.ts'
import { removeDeadSocket } from '../processes/control-socket.ts'
import { orphanedComponents, readState } from '../processes/running-state.ts'
import { removeRuntimeRemains } from '../runtimes/runtime-remains.ts'
import { handOverCluster } from './hand-over-cluster.ts'
import { killProcesses, stopSupervisor } from './stop-supervisor.ts'

export interface TearDownReport {
  readonly found: 'running' | 'leftovers' | 'nothing'
  /** Another folder whose cluster has the same name. It is left alone. */
  readonly sameNameElsewhere?: string | undefined
  /** The address of the engine of the last start, if containers may be left there. */
  readonly unreachedEngine?: string | undefined
  /** Why the engine has kept the cluster's empty network, and what to do. */
  readonly stuckNetwork?: string | undefined
  /** Whether the engine of this terminal answers. */
  readonly hasEngine: boolean
}

/**
 * Stops a running cluster, and cleans up after a crashed one. Rejects if a process of the cluster does not end.
 *
 * @param whileLocked is called at the end, before another start can have the cluster
 */
export async function tearDown(
  directory: ClusterDirectory,
  whileLocked?: () => Promise<void>,
): Promise<TearDownReport> {
  const { wasRunning, release } = await stopSupervisor(directory)
  try {
    const report = await cleanUp(directory, wasRunning)
    await whileLocked?.()
    return report
  } finally {
    release()
  }
}

/** For the process that holds the cluster's lock. */
export async function cleanUp(directory: ClusterDirectory, wasRunning = false): Promise<TearDownReport> {
  // A supervisor removes this file last, and only if it has removed the containers from its own engine.
  const hasCleanedUp = wasRunning && !existsSync(directory.stateFile)
  const processes = await killLeftoverProcesses(directory)
  const docker = createEngineClient()
  const withDocker = await answers(docker)
  const removal = withDocker ? await removeClusterOf(docker, directory).catch(asStuckNetwork) : 0
  const containers = removal instanceof StuckNetwork ? removal.removedContainers : removal
  await removeRuntimeRemains(directory)
  rmSync(directory.stateFile, { force: true })
  recordFailure(directory, undefined)
  const lastEngine = lastStartOf(directory)?.engine
  const isReached = hasCleanedUp || containers > 0 || (withDocker && lastEngine === engineAddress())
  // A host container that shut down normally has already removed the containers and Secrets.
  if (isReached || !lastEngine) await removePodSecrets(docker, directory, containers > 0)
  handOverCluster(directory)
  return {
    found: wasRunning ? 'running' : processes + containers > 0 ? 'leftovers' : 'nothing',
    sameNameElsewhere: withDocker ? await ownerElsewhere(docker, directory) : undefined,
    unreachedEngine: isReached ? undefined : lastEngine,
    stuckNetwork: removal instanceof StuckNetwork ? removal.message : undefined,
    hasEngine: withDocker,
  }
}

/** Removes the cluster's containers and network, and with them the nodes' own runtimes. */
export async function removeNodes(docker: Dockerode, directory: ClusterDirectory): Promise<void> {
  const removal = await removeClusterOf(docker, directory).catch(asStuckNetwork)
  await removeRuntimeRemains(directory)
  if (removal instanceof StuckNetwork) throw removal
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
  await killProcesses(directory, pids)
  await removeDeadSocket(readState(directory)?.controlSocket)
  return pids.length
}

async function answers(docker: Dockerode): Promise<boolean> {
  return docker.ping().then(
    () => true,
    () => false,
  )
}
