/**
 * Boots a cluster. This is the composition root of the whole kit: `runBoot` tells the story from top to bottom.
 *
 * The caller (the command line, a test) passes the options and shows the progress.
 * Guarantee: `stop` undoes all that a boot has started, also in the middle of it.
 */

import { rmSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { describeError } from '#kit/contracts/log.ts'
import { parseMine } from '#loading/component-sources.ts'
import { readOwnTexts } from '#loading/own-texts.ts'
import { ensureCredentials } from '../certificates/credentials.ts'
import { bundlePrograms } from '../components/bundle-programs.ts'
import { LAB_OF_PROGRAM, type Program } from '../components/components.ts'
import { type ClusterDirectory, clusterDirectory, nameFlag } from '../data/cluster-directory.ts'
import { type PodCheck, recordFailure } from '../data/last-start.ts'
import { isGone } from '../data/other-folders.ts'
import { createEngineClient } from '../engine/engine-client.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { handOverCluster } from '../operations/hand-over-cluster.ts'
import { openControlSocket } from '../processes/control-socket.ts'
import { orphanedComponents } from '../processes/running-state.ts'
import { BootJournal } from '../readiness/boot-journal.ts'
import type { Diagnosis } from '../readiness/diagnosis.ts'
import { untilRulesWritten } from '../readiness/proxy-readiness.ts'
import { untilNodesReady, untilPodsAreAccepted } from '../readiness/readiness.ts'
import { isAllSmall } from '../small/small-cluster.ts'
import type { Boot, ReportProgress } from './boot-context.ts'
import { type BootOptions, checkOptions } from './boot-options.ts'
import { findPlace } from './places/find-place.ts'
import { correctPodRanges } from './pod-ranges.ts'
import { mentionWayBack, protectData } from './protect-data.ts'
import { publishDns } from './publish-dns.ts'
import { startComponents } from './start-components.ts'
import { StoppableSteps } from './stoppable-steps.ts'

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

const READY_TIMEOUT_MS = 240_000
/** A learner's code may never get there. */
const OWN_CONTROLLERS_TIMEOUT_MS = 30_000
const FOLDER_CHECK_MS = 500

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
  const startedMs = await (host?.now() ?? Date.now())
  await steps.run(() => startComponents(boot, layout, machines))
  const checking = machines.tryPods && steps.run(machines.tryPods)
  await machines.images

  report('nodes')
  const ready = await waitForComponents(boot, layout, startedMs, await machines.nodeContainers)
  if (checking) report('pods')
  const podCheck = await checking
  if (ready) await waitForRecovery(boot)
  if (ready && wayBack) mentionWayBack(boot, wayBack)
  return { ready, podCheck }
}

/** A cluster in one process needs the bundles only to tell which of the learner's functions it can call. */
function bundleIfNeeded({ options, directory, texts, steps }: Boot): Promise<void> | undefined {
  if (options.inProcess && !options.mine) return undefined
  return steps.run(() => bundlePrograms(directory, options, { texts }))
}

/** Returns whether the cluster has become ready. */
async function waitForComponents(
  boot: Boot,
  layout: ClusterLayout,
  startedMs: number,
  nodeContainers: readonly string[],
): Promise<boolean> {
  const { options, directory, steps } = boot
  if (!(await waitForNodes(boot, layout, startedMs))) return false
  if (isAllSmall(options.small)) return waitForServiceRules(boot, nodeContainers)
  const connection = loadKubeconfig(directory.kubeconfig)
  await correctPodRanges(boot, connection, layout)
  await publishDns(connection, layout).catch((error: unknown) =>
    boot.warn(`Pods have no DNS: the Service kube-dns could not be written. ${describeError(error)}`),
  )
  await waitForControllers(boot, layout)
  return !steps.stopped && waitForServiceRules(boot, nodeContainers)
}

/**
 * A component may have exited only while the others were starting. Within 15 seconds, it either exits again or counts as
 * healthy. A start without any exit does not wait here.
 */
async function waitForRecovery({ journal, steps }: Boot): Promise<void> {
  const readyMs = Date.now()
  while (journal.isUndecided(readyMs) && !steps.stopped) await sleep(100)
}

/** The components know their files by their paths, so they cannot follow a folder that is renamed. */
function stopWithFolder({ directory, steps, giveUp }: Boot): void {
  const timer = setInterval(() => isGone(directory.root) && giveUp(folderIsGone(directory)), FOLDER_CHECK_MS).unref()
  steps.onStop(() => clearInterval(timer))
}

function folderIsGone({ root }: ClusterDirectory): string {
  return `The cluster's folder, ${root}, has been moved or deleted. If it was moved, start the cluster in its new place.`
}

function waitForNodes(boot: Boot, { nodes }: ClusterLayout, sinceMs: number): Promise<boolean> {
  return untilNodesReady({
    directory: boot.directory,
    nodes: nodes.map(({ name }) => name),
    sinceMs,
    timeoutMs: READY_TIMEOUT_MS,
    report(reason) {
      boot.journal.progress = reason
      boot.report('nodes', reason)
    },
    hopeless: () => isHopeless(boot, ['etcd', 'kube-apiserver', 'kubelet']),
  })
}

/** A cluster without working controllers is still of use, so it starts with a warning. */
async function waitForControllers(boot: Boot, { nodes }: ClusterLayout): Promise<void> {
  const { options, directory, steps, journal, warn } = boot
  const program = 'kube-controller-manager'
  if (options.without?.includes(program) || options.small?.includes(LAB_OF_PROGRAM[program])) return
  const areAccepted = await untilPodsAreAccepted({
    directory,
    nodes: nodes.map(({ name }) => name),
    timeoutMs: options.mine || journal.wayBack?.isLatestRun ? OWN_CONTROLLERS_TIMEOUT_MS : READY_TIMEOUT_MS,
    report: (reason) => boot.report('nodes', reason),
    hopeless: () => steps.stopped || journal.hasGivenUp(program),
  })
  if (areAccepted) return
  warn(
    'Pods cannot run yet: the controllers have not created the default service account, or a node still has the ' +
      `taint not-ready. See their log: npm run cluster -- logs ${program}${nameFlag(directory.name)}`,
  )
}

async function waitForServiceRules(boot: Boot, nodeContainers: readonly string[]): Promise<boolean> {
  const { mine, without, ipFamily, proxyMode = 'iptables' } = boot.options
  // A learner's kube-proxy may be unfinished, and somebody else's may write other rules.
  if (without?.includes('kube-proxy') || parseMine(mine).includes(LAB_OF_PROGRAM['kube-proxy'])) return true
  boot.journal.progress = 'the rules of Services are not written yet'
  return untilRulesWritten(boot.docker, nodeContainers, {
    proxyMode,
    isDual: ipFamily === 'dual',
    timeoutMs: READY_TIMEOUT_MS,
    hopeless: () => isHopeless(boot, ['kube-proxy']),
  })
}

/** @param needed the programs whose work the boot is waiting for */
function isHopeless({ steps, journal }: Boot, needed: readonly Program[]): boolean {
  return steps.stopped || needed.some((program) => journal.hasGivenUp(program)) || journal.isHopeless()
}
