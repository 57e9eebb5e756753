/**
 * The factor by which a test waits longer than on an idle machine. In `npm test`, no time limit may turn a test red.
 * For a learner's code, the limit is short, so that an endless wait is reported early.
 */
export const timeoutFactor = Number(process.env.TEST_TIMEOUT_FACTOR ?? 1)
