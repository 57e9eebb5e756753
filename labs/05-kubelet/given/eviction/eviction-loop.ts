/**
 * Looks every ten seconds whether the node runs out of memory or disk space. If so, it reports the pressure and evicts one pod.
 *
 * Source: kubernetes `pkg/kubelet/eviction/eviction_manager.go` (synchronize).
 */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { formatQuantity, memoryBytes } from '#kit/api/quantity.ts'
import type { Clock, Timer } from '#kit/contracts/clock.ts'
import { criLabels, type RuntimeService } from '#kit/contracts/cri.ts'
import type { Log } from '#kit/contracts/log.ts'
import { podAmounts } from '#kit/counting/pod-amounts.ts'
import { type EvictionCandidate, evictionOrder, hasPressure, isBelowThreshold, type Signal } from '#kubelet/eviction.ts'
import { isTerminalPhase } from '#kubelet/status/phase.ts'
import type { NodePressure } from '../node/pressure-conditions.ts'
import { isCritical } from '../sync/pod-containers.ts'
import type { PodEnd } from '../sync/pod-end.ts'
import { usedBytes } from '../volumes/empty-dir.ts'
import { podDir } from '../volumes/volumes.ts'
import { readSignals, SIGNALS, type SignalName, type Signals, type Thresholds } from './thresholds.ts'

const PERIOD_MS = 10_000

export interface EvictionOptions {
  readonly thresholds: Thresholds
  readonly runtime: RuntimeService
  readonly rootDir: string
  readonly clock: Clock
  readonly log: Log
  pods(): readonly Stored<Pod>[]
  report(pressure: NodePressure): void
  /** Resolves when the pod has ended. */
  end(podUid: string, end: PodEnd): Promise<void>
  readonly signals?: (() => Promise<Signals>) | undefined
}

export function startEviction(options: EvictionOptions): { stop(): void } {
  const { thresholds, clock, log, rootDir, signals = () => readSignals(rootDir) } = options
  const lastBelowMs: Partial<Record<SignalName, number>> = {}
  let timer: Timer | undefined
  let stopped = false

  async function look(): Promise<void> {
    const now = await signals()
    const names = Object.keys(thresholds) as SignalName[]
    const below = names.filter((name) => isBelowThreshold(now[name], thresholds[name]!))
    for (const name of below) lastBelowMs[name] = clock.now()
    const pressing = names.filter((name) => hasPressure(lastBelowMs[name], clock.now()))
    options.report(pressing.map((name) => SIGNALS[name].condition))
    const [first] = below
    if (first) await evictOne(options, first, now[first])
  }

  async function run(): Promise<void> {
    await look().catch((error: unknown) => log.error('eviction', error))
    if (!stopped) timer = clock.setTimer(PERIOD_MS, () => void run())
  }
  if (Object.keys(thresholds).length > 0) void run()
  return {
    stop() {
      stopped = true
      timer?.cancel()
    },
  }
}

async function evictOne(options: EvictionOptions, name: SignalName, signal: Signal): Promise<void> {
  const { resource } = SIGNALS[name]
  const pods = options.pods().filter(({ status }) => !isTerminalPhase(status?.phase))
  const used = name === 'memory.available' ? await memoryOf(options.runtime) : await diskOf(pods, options.rootDir)
  const candidates = pods.map((pod): EvictionCandidate => {
    const { uid } = pod.metadata
    // A pod may use what it has requested, so the requests of its sidecars
    // count, as their usage does.
    const requestedBytes = memoryBytes(podAmounts(pod.spec ?? { containers: [] }, 'requests')[resource] ?? 0)
    const priority = pod.spec?.priority ?? 0
    return { uid, priority, isCritical: isCritical(pod), requestedBytes, usedBytes: used.get(uid) ?? 0 }
  })
  const [victim] = evictionOrder(candidates)
  if (!victim) return options.log.warn(`the node is low on ${resource}, and no pod can be evicted`)
  const threshold = options.thresholds[name]
  const message =
    `The node was low on resource: ${resource}. ` +
    `Threshold quantity: ${threshold}, available: ${quantity(signal.availableBytes)}. ` +
    `The pod was using ${quantity(victim.usedBytes)}, request is ${quantity(victim.requestedBytes)}. `
  const event = { type: 'Warning', message } as const
  await options.end(victim.uid, { reason: 'Evicted', message, event, isDisruption: true, graceSeconds: 1 })
}

/** By the pod's uid. */
async function memoryOf(runtime: RuntimeService): Promise<Map<string, number>> {
  const { containers } = await runtime.usage()
  const used = new Map<string, number>()
  for (const { labels, workingSetBytes } of containers) {
    const uid = labels[criLabels.podUid] ?? ''
    used.set(uid, (used.get(uid) ?? 0) + workingSetBytes)
  }
  return used
}

/** Bytes in the pods' volumes. Files that containers write elsewhere are not measured. */
async function diskOf(pods: readonly Stored<Pod>[], rootDir: string): Promise<Map<string, number>> {
  const sizes = pods.map(async ({ metadata: { uid } }) => [uid, await usedBytes(podDir(rootDir, uid))] as const)
  return new Map(await Promise.all(sizes))
}

/** In whole KiB: "52340Ki". */
function quantity(bytes: number): string {
  return formatQuantity({ nanos: BigInt(Math.floor(bytes / 1024)) * 1024n * 1_000_000_000n, format: 'BinarySI' })
}
