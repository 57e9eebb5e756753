/**
 * What tells one process from all others. Its id does not: ids are reused, and each machine and each container counts
 * its own.
 */
import { readFileSync, readlinkSync } from 'node:fs'
import { hostname, uptime } from 'node:os'

/** Where a process runs. Only Linux has the last two fields. */
export interface ProcessPlace {
  readonly host: string
  readonly platform: string
  readonly bootId?: string | undefined
  readonly pidNamespace?: string | undefined
}

/** The start time is field 22 of /proc/PID/stat, and the name in parentheses is field 2. */
const START_AFTER_NAME = 19

export function ownPlace(): ProcessPlace {
  return {
    host: hostname(),
    platform: process.platform,
    bootId: fromProc(() => readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()),
    pidNamespace: fromProc(() => readlinkSync('/proc/self/ns/pid')),
  }
}

/** Whether a process id of that place means the same here. */
export function isOwnPlace(place: ProcessPlace): boolean {
  const own = ownPlace()
  if (own.bootId) return place.bootId === own.bootId && place.pidNamespace === own.pidNamespace
  return place.host === own.host && place.platform === own.platform
}

/** Whether that place has our running kernel, as a container on this machine does. Only Linux tells it. */
export function isOwnBoot({ bootId }: ProcessPlace): boolean {
  return bootId !== undefined && bootId === ownPlace().bootId
}

/**
 * Whether that place is this machine before its last restart.
 * @param lastSeenMs when a process there was last known to run. Two machines may have the same name
 */
export function isEarlierBoot(place: ProcessPlace, lastSeenMs: number): boolean {
  const own = ownPlace()
  const isThisMachine = place.host === own.host && place.platform === own.platform
  return isThisMachine && place.bootId !== own.bootId && lastSeenMs < Date.now() - uptime() * 1000
}

/** When the process started, in ticks since the boot. No change of the clock affects it. Only Linux tells it. */
export function startTicks(pid: number): number | undefined {
  const stat = fromProc(() => readFileSync(`/proc/${pid}/stat`, 'utf8'))
  const afterName = stat?.slice(stat.lastIndexOf(')') + 2).split(' ')
  return afterName && Number(afterName[START_AFTER_NAME])
}

function fromProc(read: () => string): string | undefined {
  try {
    return process.platform === 'linux' ? read() : undefined
  } catch {
    return undefined
  }
}
