/**
 * Lets only one process at a time work in a folder.
 *
 * A process first leaves a file with its id, and then looks for those of others. So of two processes, at least one sees
 * the other. This needs no hard links, which a USB stick may lack. The file of a process that was killed is removed.
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { commandLine, isAlive } from './processes.ts'

export const LOCK_FILE = /^\.running-(\d+)$/

export type LockAttempt = { readonly release: () => void } | { readonly holderPid: number }

/** The folder must exist. If two processes try at the same moment, both may fail. */
export function tryToLock(folder: string): LockAttempt {
  const own = join(folder, `.running-${process.pid}`)
  const release = () => rmSync(own, { force: true })
  writeFileSync(own, commandLine(process.pid))
  for (const name of readdirSync(folder)) {
    const pid = Number(LOCK_FILE.exec(name)?.[1])
    if (!pid || pid === process.pid) continue
    const state = stateOf(join(folder, name), pid)
    if (state === 'stale') rmSync(join(folder, name), { force: true })
    if (state !== 'held') continue
    release()
    return { holderPid: pid }
  }
  return { release }
}

/** The command line tells a killed process from a later one that has got its id. */
function stateOf(file: string, pid: number): 'held' | 'stale' | 'free' {
  if (!isAlive(pid)) return 'stale'
  try {
    const text = readFileSync(file, 'utf8')
    // Both are empty on a system that does not tell command lines.
    if (text === commandLine(pid)) return 'held'
    // An empty file is still being written, so that process will see ours afterwards.
    return text === '' ? 'free' : 'stale'
  } catch {
    // It has just given the lock back.
    return 'free'
  }
}
