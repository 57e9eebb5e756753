/** The CPU time of a process, and whether it is runnable, from /proc. */
import { readFileSync } from 'node:fs'

export interface Activity {
  /** Processor time so far. */
  readonly processorMs: number
  /** False when it sleeps or waits for something. */
  readonly running: boolean
}

const TICK_MS = 10
const UNKNOWN: Activity = { processorMs: 0, running: false }

export function activityOf(pid: number | undefined): Activity {
  if (!pid) return UNKNOWN
  try {
    // After the program's name, which may contain anything: state, ppid, …, and as 12th and 13th user and system time.
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)!.split(' ')
    return { processorMs: (Number(fields[11]) + Number(fields[12])) * TICK_MS, running: fields[0] === 'R' }
  } catch {
    return UNKNOWN
  }
}
