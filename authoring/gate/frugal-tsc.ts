/** Options that make the TypeScript compiler use less processor time, because other tests run at the same time. */

/** By default there are four type checkers, which all read the same types. */
export const ONE_CHECKER = ['--checkers', '1']

/** Without garbage collection, the compiler takes a third less time, and a gigabyte of memory. */
export const FRUGAL = { GOGC: 'off', GOMEMLIMIT: '3GiB' }
