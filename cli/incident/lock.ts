/** Commands that start or stop the server take turns, also from different terminals. So there is only one server. */
import { linkSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { readJsonFile } from '#cluster/data/cluster-directory.ts'
import { commandLine, processExists } from '#kit/system/processes.ts'
import { FOLDER, LOCK } from './places.ts'

const RETRY_MS = 200

interface Holder {
  readonly pid: number
  /** It tells the holder from a later process that has got the same number. */
  readonly commandLine: string
}

/** Waits for as long as another command has the lock. The lock of a command that was killed is taken over. */
export async function withLock<Result>(work: () => Promise<Result>): Promise<Result> {
  mkdirSync(FOLDER, { recursive: true, mode: 0o700 })
  if (!tryToLock()) {
    console.error('Another terminal is starting or stopping an incident. This command waits for it.')
    while (!tryToLock()) await sleep(RETRY_MS)
  }
  try {
    return await work()
  } finally {
    rmSync(LOCK, { force: true })
  }
}

function tryToLock(): boolean {
  const draft = `${LOCK}.${process.pid}`
  writeFileSync(draft, JSON.stringify({ pid: process.pid, commandLine: commandLine(process.pid) } satisfies Holder))
  try {
    return link(draft) || (removeIfStale() && link(draft))
  } finally {
    rmSync(draft)
  }
}

/**
 * Takes the lock by making it a hard link to the finished draft, and returns false if the lock exists. If we created
 * the file and then wrote to it, another process could read it while it is still empty.
 */
function link(draft: string): boolean {
  try {
    linkSync(draft, LOCK)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false
    throw error
  }
}

function removeIfStale(): boolean {
  const holder = readJsonFile<Holder>(LOCK)
  if (holder && processExists(holder.pid) && commandLine(holder.pid) === holder.commandLine) return false
  // To look at a process takes time. Another command may have taken the lock over since.
  if (readJsonFile<Holder>(LOCK)?.pid !== holder?.pid) return false
  rmSync(LOCK, { force: true })
  return true
}
