/**
 * The resources that are watched, and the value of `--eviction-hard`: "memory.available<100Mi,nodefs.available<10%".
 *
 * Source: kubernetes `pkg/kubelet/eviction/{api/types,helpers}.go`.
 */
import { readFile, statfs } from 'node:fs/promises'
import { isQuantity } from '#kit/api/quantity.ts'
import type { Signal } from '#kubelet/eviction.ts'

export const SIGNALS = {
  'memory.available': { resource: 'memory', condition: 'MemoryPressure' },
  'nodefs.available': { resource: 'ephemeral-storage', condition: 'DiskPressure' },
} as const

export type SignalName = keyof typeof SIGNALS
export type Thresholds = Readonly<Partial<Record<SignalName, string>>>
export type Signals = Readonly<Record<SignalName, Signal>>

/** Throws when the text is no list of thresholds. As upstream, `100%` switches a threshold off. */
export function parseThresholds(text: string): Thresholds {
  const parts = text.split(',').filter(Boolean)
  const entries = parts.map((part) => {
    const [name = '', value = ''] = part.split('<').map((word) => word.trim())
    if (!Object.hasOwn(SIGNALS, name)) {
      throw new Error(`"${part}": the eviction signals are ${Object.keys(SIGNALS).join(' and ')}`)
    }
    const isPercentage = /^\d+(\.\d+)?%$/.test(value)
    if (!isPercentage && !isQuantity(value))
      throw new Error(`"${part}": a threshold must be a quantity such as "100Mi" or a percentage such as "10%"`)
    return [name, value]
  })
  return Object.fromEntries(entries.filter(([, value]) => value !== '100%'))
}

/** As they are now. The disk is that with the kubelet's own directory. */
export async function readSignals(rootDir: string): Promise<Signals> {
  const [memory, disk] = await Promise.all([readFile('/proc/meminfo', 'utf8'), statfs(rootDir)])
  const kibibytes = (name: string) => Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(memory)?.[1] ?? 0)
  return {
    'memory.available': {
      availableBytes: kibibytes('MemAvailable') * 1024,
      capacityBytes: kibibytes('MemTotal') * 1024,
    },
    'nodefs.available': { availableBytes: disk.bavail * disk.bsize, capacityBytes: disk.blocks * disk.bsize },
  }
}
