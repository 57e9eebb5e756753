/**
 * Runs before every test file, because test files share a thread. The sandbox of the previous file ends, and all modules are loaded again, so that the next
 * file starts as in a new thread.
 */
import { vi } from 'vitest'
import { closeComponent } from './component.ts'

closeComponent()
vi.resetModules()
