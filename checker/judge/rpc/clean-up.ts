/**
 * Runs before every test file, because test files share a thread. The sandbox of the previous file ends, and all modules are loaded again, so that the next
 * file starts as in a new thread.
 */
import { afterAll, vi } from 'vitest'
import { closeComponent } from './component.ts'

closeComponent()
vi.resetModules()
// The thread may wait for the next round, and must not go on polling a sandbox that has ended.
afterAll(async () => (await import('./component.ts')).closeComponent())
