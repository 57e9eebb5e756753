/**
 * Flags of Node for tests and simulations. They make much garbage, and run most functions too briefly for their
 * optimization to pay.
 */
import { setFlagsFromString } from 'node:v8'

/** V8 renames its flags now and then, and Node refuses one that it does not know. So other versions get none. */
const LATE_OPTIMIZATION_BY_VERSION: Readonly<Record<number, readonly string[]>> = {
  26: ['--invocation-count-for-maglev=2000', '--invocation-count-for-turbofan=30000'],
}
const LATE_OPTIMIZATION = LATE_OPTIMIZATION_BY_VERSION[Number.parseInt(process.versions.node, 10)] ?? []

/** In megabytes. With more room for new objects, most of them are garbage before the collector would have to move them. */
const LARGE_NURSERY = ['--min-semi-space-size=64', '--max-semi-space-size=64']

export const SHORT_RUN_FLAGS: readonly string[] = [...LARGE_NURSERY, ...LATE_OPTIMIZATION]

/**
 * Lets V8 optimize only functions that have run for long, in all threads of this process. Each new thread starts more
 * slowly afterwards, so this pays only if test files share their threads.
 */
export function optimizeLate(): void {
  for (const flag of LATE_OPTIMIZATION) setFlagsFromString(flag)
}
