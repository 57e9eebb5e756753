/**
 * Boots a cluster. This is the composition root of the whole kit: `runBoot` tells the story from top to bottom.
 *
 * The caller (the command line, a test) passes the options and shows the progress.
 * Guarantee: `stop` undoes all that a boot has started, also in the middle of it.
 */

import { rmSync } from 'node:fs'
import { readOwnTexts } from '#loading/own-texts.ts'
import { ensureCredentials } from '../certificates/credentials.ts'
import { bundlePrograms } from '../components/bundle-programs.ts'
import { type ClusterDirectory, clusterDirectory } from '../data/cluster-directory.ts'
import { type PodCheck, recordFailure } from '../data/last-start.ts'
import { isGone } from '../data/other-folders.ts'
import { createEngineClient } from '../engine/engine-client.ts'
import { handOverCluster } from '../operations/hand-over-cluster.ts'
import { openControlSocket } from '../processes/control-socket.ts'
import { orphanedComponents } from '../processes/running-state.ts'
import { BootJournal } from '../readiness/boot-journal.ts'
import type { Diagnosis } from '../readiness/diagnosis.ts'
import type { Boot, ReportProgress } from './boot-context.ts'
import { type BootOptions, checkOptions } from './boot-options.ts'
import { findPlace } from './places/find-place.ts'
import { mentionWayBack, protectData } from './protect-data.ts'
import { startComponents } from './start-components.ts'
import { StoppableSteps } from './stoppable-steps.ts'
import { waitForComponents, waitForEtcdMembers, waitForRecovery } from './wait-until-ready.ts'

export type BootResult = {
  /** The components that keep exiting, by their names. */
  readonly exiting: ReadonlyMap<string, Diagnosis>
  /** Undefined if the pods are simulated. */
  readonly podCheck: PodCheck | undefined
} & (
  | {
      /** The nodes are ready, and the cluster stays up. */
      readonly ready: true
      /** Each limitation comes with its remedy. */
      readonly limits: readonly string[]
    }
  | {
      readonly ready: false
      /** The cause, as far as the components' logs tell. */
      readonly diagnosis: Diagnosis
    }
)

export interface Cluster {
  readonly directory: ClusterDirectory
  /** Rejects if the components cannot be started. */
  start(report?: ReportProgress): Promise<BootResult>
  /** Resolves with the reason if the running cluster breaks for good. It must then be stopped. */
  readonly broken: Promise<string>
  /** Resolves when another command, such as `down`, asks to stop the cluster. */
  readonly stopRequested: Promise<void>
  /** Ends all processes, and removes containers and network. The data stays. */
  stop(): Promise<void>
}

const FOLDER_CHECK_MS = 500
const LOCK_IS_GONE =
  "The cluster's lock has been removed, so another start may have changed its data meanwhile. Start the cluster again."

export function createCluster(options: BootOptions): Cluster {
  const directory = clusterDirectory(options.name, options.base)
  const steps = new StoppableSteps()
  let giveUp: Boot['giveUp']
  const broken = new Promise<string>((resolve) => {
    giveUp = (reason) => {
      if (steps.stopped) return
      recordFailure(directory, reason)
      resolve(isGone(directory.root) ? folderIsGone(directory) : reason)
    }
  })
  let requestStop: () => void
  const stopRequested = new Promise<void>((resolve) => {
    requestStop = resolve
  })
  return {
    directory,
    broken,
    stopRequested,
    async start(report = () => {}) {
      // It is opened first, so it is closed last.
      const controlSocket = await steps.run(async () => {
        const socket = await openControlSocket(requestStop)
        steps.onStop(() => socket?.close())
        return socket
      })
      const journal = new BootJournal(directory)
      const limits: string[] = []
      const warn = (limitation: string) => void limits.push(limitation)
      const docker = createEngineClient()
      const texts = options.texts ?? readOwnTexts(options.mine)
      const boot: Boot = { options, directory, texts, controlSocket, docker, steps, journal, report, warn, giveUp }
      const { ready, podCheck } = await runBoot(boot)
      const findings = { podCheck, exiting: journal.exiting() }
      return ready ? { ready, limits, ...findings } : { ready, diagnosis: journal.diagnose(), ...findings }
    },
    async stop() {
      await steps.stop()
      // A start that was refused has not ended the processes of a crashed one, and `down` must still find them.
      if ((await orphanedComponents(directory)).length === 0) rmSync(directory.stateFile, { force: true })
      handOverCluster(directory)
    },
  }
}

/** The phases of a boot. A step that is not awaited at once runs beside the next ones. */
async function runBoot(boot: Boot): Promise<{ ready: boolean; podCheck: PodCheck | undefined }> {
  const { options, directory, steps, report } = boot

  report('runtime')
  const place = await findPlace(boot)
  await checkOptions(options, place.inContainer)
  // Before ports are chosen: the processes of a crashed predecessor would hold them.
  await place.prepare()

  const programs = bundleIfNeeded(boot)
  const layout = await place.createNetwork()
  stopWithFolder(boot)
  const files = Promise.all([programs, steps.run(() => ensureCredentials(directory, layout))])
  // Its error is thrown where it is awaited.
  files.catch(() => {})
  const machines = await place.startMachines(layout, files)
  const { host } = machines

  // It is loaded only now, so that a start without a cloud takes no longer.
  if (options.cloud) await steps.run(async () => (await import('./open-cloud.ts')).openCloud(boot, layout, host))

  const wayBack = await steps.run(() => protectData(boot, place.inContainer))
  boot.journal.wayBack = wayBack

  report('components')
  options.lock?.refresh()
  if (options.lock?.lost.aborted) throw new Error(LOCK_IS_GONE)
  const startedMs = await (host?.now() ?? Date.now())
  await steps.run(() => startComponents(boot, layout, machines))
  const checking = machines.tryPods && steps.run(machines.tryPods)
  await machines.images

  report('nodes')
  const ready = await waitForComponents(boot, layout, startedMs, await machines.nodeContainers)
  if (checking) report('pods')
  const podCheck = await checking
  if (ready) await waitForEtcdMembers(boot)
  if (ready) await waitForRecovery(boot)
  if (ready && wayBack) mentionWayBack(boot, wayBack)
  return { ready, podCheck }
}

/** A cluster in one process needs the bundles only to tell which of the learner's functions it can call. */
function bundleIfNeeded({ options, directory, texts, steps }: Boot): Promise<void> | undefined {
  if (options.inProcess && !options.mine) return undefined
  return steps.run(() => bundlePrograms(directory, options, { texts }))
}

/** The components know their files by their paths, so they cannot follow a folder that is renamed. */
function stopWithFolder({ options, directory, steps, giveUp }: Boot): void {
  const timer = setInterval(() => {
    if (isGone(directory.root)) giveUp(folderIsGone(directory))
    else if (options.lock?.lost.aborted) giveUp(LOCK_IS_GONE)
  }, FOLDER_CHECK_MS).unref()
  steps.onStop(() => clearInterval(timer))
}

function folderIsGone({ root }: ClusterDirectory): string {
  return `The cluster's folder, ${root}, has been moved or deleted. If it was moved, start the cluster in its new place.`
}
