/** Commands that start or stop the server take turns, also from different terminals. So there is only one server. */
import { mkdirSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { tryToLock } from '#kit/system/folder-lock.ts'
import { FOLDER } from './places.ts'

const RETRY_MS = 200

/** Waits for as long as another command has the lock. */
export async function withLock<Result>(work: () => Promise<Result>): Promise<Result> {
  mkdirSync(FOLDER, { recursive: true, mode: 0o700 })
  let lock = await tryToLock(FOLDER)
  if ('holder' in lock)
    console.error('Another terminal is starting or stopping an incident. This command waits for it.')
  while ('holder' in lock) {
    // Two commands that have given way to each other must not try again at the same moment.
    await sleep(RETRY_MS * (1 + Math.random()))
    lock = await tryToLock(FOLDER)
  }
  try {
    return await work()
  } finally {
    lock.release()
  }
}
