/**
 * The browser's storage, with a queue in front of it.
 *
 * - What the browser refuses stays in the queue, and can be read as long as the page is open.
 * - Writes reach the browser in order, and none passes a refused one. So a file is never overwritten before its earlier
 *   version is stored.
 * - A new kind of key must be added to `storage-keys.ts`.
 */
import { isPageOutdated } from './fresh-start.ts'

export type StorageProblem = 'denied' | 'full'

const storage = findStorage()
/** Writes that the browser has not taken yet, the oldest first. Undefined removes a key. */
const queue = new Map<string, string | undefined>()
/** Told to the window, because each script of a page has its own copy of this module. */
const CHANGE_EVENT = 'kit-storage'

/** Firefox gives each page that was opened as a file a storage of its own. */
export const pagesShareStorage = storage !== undefined && !(location.protocol === 'file:' && location.origin === 'null')

export function read(key: string): string | undefined {
  return queue.has(key) ? queue.get(key) : (storage?.getItem(key) ?? undefined)
}

export function write(key: string, value: string | undefined): void {
  queue.delete(key)
  queue.set(key, value)
  flush()
}

/** For a value that changes often and may be lost. It skips the queue, and this page's listeners do not hear of it. */
export function writeQuietly(key: string, value: string | undefined): void {
  try {
    store(key, value)
  } catch {
    // There is no room.
  }
}

/** Removes a key ahead of the queue, to make room for it. */
export function discard(key: string): void {
  queue.delete(key)
  storage?.removeItem(key)
  flush()
}

export function keysWith(prefix: string): string[] {
  const keys = new Set([...Object.keys(storage ?? {}), ...queue.keys()])
  return [...keys].filter((key) => key.startsWith(prefix) && read(key) !== undefined)
}

export function isQueued(key: string): boolean {
  return queue.has(key)
}

/** Whether a file, an incident or an earlier version waits in the queue. */
export function hasUnsavedWork(): boolean {
  return [...queue.keys()].some((key) => /^kit\.(file|incident|version)\./.test(key))
}

export function storageProblem(): StorageProblem | undefined {
  if (!storage) return 'denied'
  return queue.size > 0 ? 'full' : undefined
}

/** Calls the listener after this page or another tab has changed something. */
export function onStorageChange(listener: () => void): void {
  // A page that comes back from the browser's history, or from sleep, has missed events.
  for (const event of [CHANGE_EVENT, 'storage', 'pageshow', 'focus']) addEventListener(event, listener)
}

function flush(): void {
  try {
    for (const [key, value] of storage ? queue : []) {
      store(key, value)
      queue.delete(key)
    }
  } catch {
    // There is no room. The next write tries again.
  }
  // Not at once: the writer may be in the middle of a change.
  queueMicrotask(() => dispatchEvent(new Event(CHANGE_EVENT)))
}

function store(key: string, value: string | undefined): void {
  if (isPageOutdated()) return
  if (value === undefined) storage?.removeItem(key)
  else storage?.setItem(key, value)
}

function findStorage(): Storage | undefined {
  try {
    return localStorage ?? undefined
  } catch {
    return undefined
  }
}
