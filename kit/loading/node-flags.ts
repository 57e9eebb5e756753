/**
 * Flags of Node for tests and simulations. They make much garbage, and run most functions too briefly for their
 * optimization to pay.
 */
import { setFlagsFromString } from 'node:v8'

/** Only Node 20 knows this flag. */
const LATE_OPTIMIZATION = process.versions.node.startsWith('20.') ? ['--interrupt-budget=1000000'] : []

export const SHORT_RUN_FLAGS: readonly string[] = ['--min-semi-space-size=32', ...LATE_OPTIMIZATION]

/**
 * Lets V8 optimize only functions that have run for long, in all threads of this process. Each new thread starts more
 * slowly afterwards, so this pays only if test files share their threads.
 */
export function optimizeLate(): void {
  for (const flag of LATE_OPTIMIZATION) setFlagsFromString(flag)
}
