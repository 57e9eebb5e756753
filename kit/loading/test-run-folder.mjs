/** A run of `npm test` has a folder that ends with it. Its processes keep there what several of them would compute. */
import { accessSync, constants } from 'node:fs'

/** Undefined outside such a run, and for a process that a test has started as another user. */
export function testRunFolder() {
  const folder = process.env.TEST_RUN_FOLDER
  if (!folder) return undefined
  try {
    accessSync(folder, constants.W_OK)
    return folder
  } catch {
    return undefined
  }
}
