/** The script with TypeScript's compiler. It is large, so a Worker gets it only if it runs or checks a learner's code. */
export const COMPILER = 'typescript'
