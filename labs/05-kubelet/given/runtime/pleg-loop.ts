/**
 * The loop of PLEG: lists the containers every second, and immediately after an event of the runtime. Passes on the
 * differences. It also notices when the node is switched off or on.
 *
 * Guarantee: a change is noticed within a second, even if all events of the runtime are lost.
 */
import type { Clock, Timer } from '#kit/contracts/clock.ts'
import {
  type Container,
  criLabels,
  type PodSandbox,
  type RuntimeCondition,
  type RuntimeService,
} from '#kit/contracts/cri.ts'
import { describeError, type Log, logIfBug } from '#kit/contracts/log.ts'
import { diffRelist, type PlegRecord, plegRecords, podsToSync } from '#kubelet/pleg.ts'

export const RELIST_PERIOD_MS = 1000

export interface PlegLoopOptions {
  readonly runtime: RuntimeService
  readonly clock: Clock
  readonly log: Log
  changed(podUids: readonly string[]): void
  /** After every relist: everything that is there. */
  listed(sandboxes: readonly PodSandbox[], containers: readonly Container[]): void
  machineSwitched(isOn: boolean): void
  /** Called when the runtime cannot run pods, with the reason, and with an empty text when it can again. */
  troubled(trouble: string): void
}

export function createPlegLoop(options: PlegLoopOptions) {
  const { runtime, clock, log } = options
  const stopping = new AbortController()
  let records: readonly PlegRecord[] = []
  let timer: Timer | undefined
  let relisting = false
  let again = false
  let lastTrouble = ''
  let machineWasOn = true

  /** Lists once; throws when the runtime does not answer. */
  async function relist(): Promise<readonly RuntimeCondition[]> {
    const [conditions, sandboxes, containers] = await Promise.all([
      runtime.status(),
      runtime.listPodSandbox(),
      runtime.listContainers(),
    ])
    // A stopped kubelet has forgotten its pods, so it would remove their containers as orphans.
    if (stopping.signal.aborted) return conditions
    noteMachine(conditions)
    const withPod = containers.map((container) => ({ podUid: container.labels[criLabels.podUid] ?? '', ...container }))
    const before = records
    records = plegRecords(withPod, sandboxes)
    options.listed(sandboxes, containers)
    const pods = podsToSync(diffRelist(before, records))
    if (pods.length > 0) options.changed(pods)
    return conditions
  }

  function noteMachine(conditions: readonly RuntimeCondition[]): void {
    const machineIsOn = conditions.every(({ type, status }) => type !== 'MachineRunning' || status)
    if (machineIsOn !== machineWasOn) options.machineSwitched(machineIsOn)
    machineWasOn = machineIsOn
  }

  /** Only one relist runs at a time. If another one is requested in the meantime, it starts directly afterwards. */
  async function relistNow(): Promise<void> {
    if (relisting) {
      again = true
      return
    }
    relisting = true
    timer?.cancel()
    do {
      again = false
      const trouble = await relist().then(troubleOf, async (error) => {
        // A runtime that runs on the node cannot list anything while the node is off.
        await runtime.status().then(noteMachine, () => {})
        if (!lastTrouble) logIfBug(log, 'relist', error)
        return `container runtime is down: ${describeError(error)}`
      })
      if (trouble !== lastTrouble) {
        if (trouble) log.error(`relist: ${trouble}`)
        lastTrouble = trouble
        options.troubled(trouble)
      }
    } while (again && !stopping.signal.aborted)
    relisting = false
    if (!stopping.signal.aborted) timer = clock.setTimer(RELIST_PERIOD_MS, () => void relistNow())
  }

  async function followEvents(): Promise<void> {
    while (!stopping.signal.aborted) {
      try {
        for await (const _ of runtime.containerEvents(stopping.signal)) void relistNow()
      } catch (error) {
        if (!stopping.signal.aborted) log.warn(`container events: ${describeError(error)}`)
      }
      // Events are a convenience: without them, the relist still finds everything.
      await new Promise<void>((resolve) => clock.setTimer(RELIST_PERIOD_MS, resolve))
    }
  }

  return {
    relist,
    start() {
      timer = clock.setTimer(RELIST_PERIOD_MS, () => void relistNow())
      void followEvents()
    },
    stop() {
      stopping.abort()
      timer?.cancel()
    },
  }
}

/** Empty if the runtime and its network are ready. Source: kubernetes `pkg/kubelet/kubelet.go` (updateRuntimeUp). */
function troubleOf(conditions: readonly RuntimeCondition[]): string {
  const unready = conditions.find(({ type, status }) => !status && (type === 'RuntimeReady' || type === 'NetworkReady'))
  if (!unready) return ''
  const { type, reason, message } = unready
  const what = type === 'NetworkReady' ? 'container runtime network not ready' : 'container runtime not ready'
  return `${what}: ${type}=false reason:${reason} message:${message}`
}
