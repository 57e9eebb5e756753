/**
 * Starts the components of a cluster: as supervised processes, or all in this process. There is no order among them,
 * because each waits for what it needs by itself.
 */

import { randomUUID } from 'node:crypto'
import { hostname } from 'node:os'
import { describeError } from '#kit/contracts/log.ts'
import { ownPlace } from '#kit/system/process-identity.ts'
import { startRenewal } from '../certificates/renewal.ts'
import { codeOfProgram, programFile } from '../components/bundle-programs.ts'
import { type Component, isOfNode, nodeOptionsOf, planComponents } from '../components/components.ts'
import { traceFileOf, tracingOf } from '../components/tracing.ts'
import { writeJsonFile } from '../data/cluster-directory.ts'
import type { ClusterState } from '../data/cluster-state.ts'
import { forgetCuts, readCuts } from '../data/cuts.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { startSupervisor } from '../processes/supervisor.ts'
import type { Boot } from './boot-context.ts'
import type { HostContainer } from './host-container.ts'
import type { Machines } from './places/place.ts'
import { mustKeepVolumeFolders } from './protect-data.ts'

/** The components of a node wait until its container runs, and its kubelet until the runtime has the kit's images. */
export async function startComponents(boot: Boot, layout: ClusterLayout, machines: Machines): Promise<void> {
  const { host, nodeContainers } = machines
  const { options, directory, journal, texts, controlSocket } = boot
  const planned = planComponents({ ...options, directory, layout, keepsVolumeFolders: mustKeepVolumeFolders(boot) })
  const components = planned.filter(({ program }) => !options.without?.includes(program))
  journal.begin(components)
  forgetCuts(directory)
  if (options.inProcess) {
    await nodeContainers
    return startInThisProcess(boot, components)
  }
  const supervisor = startProcesses(
    boot,
    layout,
    components.filter((component) => !isOfNode(component)),
    host,
  )
  if (options.auditPolicyFile) await host?.follow(directory.logFile('audit'))
  if (options.trace) for (const { name } of components) await host?.follow(traceFileOf(directory, name))
  await nodeContainers
  boot.steps.throwIfStopped()
  const isRuntime = ({ program }: Component) => program === 'container-runtime'
  supervisor.add(components.filter(isRuntime))
  await machines.prepareRuntimes?.()
  supervisor.add(components.filter((component) => isOfNode(component) && !isRuntime(component)))
  const stopping = new AbortController()
  boot.steps.onStop(() => stopping.abort())
  options.onStarted?.({ components, texts, supervisor, controlSocket, stopping: stopping.signal })
}

function startProcesses(
  { options, directory, steps, controlSocket, journal, giveUp }: Boot,
  layout: ClusterLayout,
  components: readonly Component[],
  host?: HostContainer,
) {
  const tracing = options.trace ? tracingOf(directory, options.mine) : undefined
  const codeFor = ({ program }: Component) => codeOfProgram(directory, program, options)
  // A component with the learner's code keeps its identity, so that new code need not wait until the old Lease expires.
  // That is safe, because the supervisor starts a process only after its predecessor has ended.
  const identity = `${hostname()}_${randomUUID()}`
  const supervisor = startSupervisor({
    directory,
    components,
    commandFor: ({ program }) => [
      process.execPath,
      ...nodeOptionsOf(program, !host).flags,
      programFile(directory, program, options),
    ],
    environmentFor: (component) => ({
      ...nodeOptionsOf(component.program).environment,
      ...tracing?.(component),
      ETCD_CUT: readCuts(directory)[component.name],
      CLUSTER_REPEATS_CALLS: options.repeatsCalls ? '1' : undefined,
      CLUSTER_LEASE_IDENTITY: codeFor(component) && identity,
    }),
    codeFor,
    about: {
      controlSocket: controlSocket?.path,
      folder: directory.root,
      ...recordedOptions(options),
      ...(host && { container: host.name }),
    },
    spawn: host?.spawn,
    checkLock: options.lock?.refresh,
    onExit: (name, how, pauseMs) => journal.noteExit(name, how, pauseMs),
    onFailure: (error) => giveUp(`A component cannot be started again: ${describeError(error)}`),
  })
  steps.onStop(() => supervisor.stop())
  options.lock?.lost.addEventListener('abort', () => supervisor.kill())
  controlSocket?.onComponentRequest((action, name) => supervisor[`${action}Component`](name))
  controlSocket?.onPowerRequest((power, node) =>
    power === 'off' ? supervisor.powerOff(node) : supervisor.powerOn(node),
  )
  const renewal = startRenewal(directory, layout, supervisor.restartOneByOne)
  steps.onStop(() => renewal.stop())
  return supervisor
}

async function startInThisProcess(
  { options, directory, steps, controlSocket }: Boot,
  components: readonly Component[],
): Promise<void> {
  // Loaded only now: it brings the code of all components, which a cluster of processes does not need here.
  const { startInProcess } = await import('./in-process.ts')
  const startedAt = new Date().toISOString()
  const state: ClusterState = {
    supervisorPid: process.pid,
    pidNamespace: ownPlace().pidNamespace,
    controlSocket: controlSocket?.path,
    folder: directory.root,
    startedAt,
    ...recordedOptions(options),
    components: {},
  }
  writeJsonFile(directory.stateFile, state)
  const running = await startInProcess(components)
  steps.onStop(() => running.stop())
}

/** The options that other commands read from the state file. */
function recordedOptions({
  runtime,
  mine,
  watch,
  ownFiles,
  small,
  wholeRaft,
  schedulerConfig,
  cloud,
}: Boot['options']) {
  return {
    runtime,
    ...(mine && { mine }),
    ...(watch && { watch }),
    ...(ownFiles && { ownFiles }),
    ...(small && { small }),
    ...(wholeRaft && { wholeRaft }),
    ...(schedulerConfig && { schedulerConfig }),
    ...(cloud && { cloud }),
  }
}
