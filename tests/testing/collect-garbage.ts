/**
 * Collects all garbage, for tests that measure memory.
 */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc') as () => void

/** Objects that the first round frees may refer to others, and buffers are freed only by the event loop. */
const ROUNDS = 3

export async function collectGarbage(): Promise<void> {
  for (let round = 0; round < ROUNDS; round++) {
    collect()
    await new Promise(setImmediate)
  }
}
