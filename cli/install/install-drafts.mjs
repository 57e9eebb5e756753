/**
 * Lets several commands install packages at the same time. Each one installs into a folder of its own, its *draft*, and
 * they take turns to move the result into node_modules.
 *
 * A lock for the whole installation would not be enough, because npm goes on writing after its command was killed.
 */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'

const DRAFTS = join('.lab', 'installation')
const LOCK = join('.lab', 'installation.lock')
/** Moving packages takes seconds at most. So an older lock was left by a command that was killed. */
const STALE_LOCK_MS = 60_000
const LOCK_RETRY_MS = 100

/** Returns a new, empty folder. Its name begins with the id of this process. @param {string} root */
export function createDraft(root) {
  mkdirSync(join(root, DRAFTS), { recursive: true })
  return mkdtempSync(join(root, DRAFTS, `${process.pid}-`))
}

/** Removes the draft of this process, and those that interrupted commands have left. @param {string} root */
export function removeDrafts(root) {
  for (const name of readdirSync(join(root, DRAFTS))) {
    const pid = Number.parseInt(name, 10)
    if (pid !== process.pid && isRunning(pid)) continue
    try {
      rmSync(join(root, DRAFTS, name), { recursive: true, force: true })
    } catch {
      // The npm of a killed command still writes there. The next installation removes the rest.
    }
  }
}

/** Runs `change` while no other command changes node_modules. @param {string} root @param {() => void} change */
export function withLock(root, change) {
  const lock = join(root, LOCK)
  if (!tryLock(lock)) {
    console.error('Waiting for the installation of another command (a minute at most) …')
    while (!tryLock(lock)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, LOCK_RETRY_MS)
  }
  try {
    change()
  } finally {
    rmSync(lock, { recursive: true, force: true })
  }
}

/** The lock is a folder, because on every system only one process can create it. @param {string} lock */
function tryLock(lock) {
  const found = statSync(lock, { throwIfNoEntry: false })
  if (found && Math.abs(Date.now() - found.mtimeMs) > STALE_LOCK_MS) rmSync(lock, { recursive: true, force: true })
  try {
    mkdirSync(lock)
    return true
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EEXIST') return false
    throw error
  }
}

/** @param {number} pid */
function isRunning(pid) {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    // The process belongs to another user.
    return /** @type {NodeJS.ErrnoException} */ (error).code === 'EPERM'
  }
}
