/**
 * Finds unknown flags of `npm test`, before any package is installed. Vitest's parser would accept such a flag, and take
 * the next word as its value. Without that word, every test would run.
 */

export const OWN_FLAGS = ['--quick', '--sampled', '--all', '--slow']
const OWN_FLAGS_WITH_VALUE = ['--part', '--share', '--step']

/** Vitest may not be installed yet, so its flags are listed here. A test compares them with its help. */
export const VITEST_FLAGS = `
  -r --root -c --config -u --update -w --watch -t --testNamePattern --dir --ui --open --api --silent
  --hideSkippedTests --reporter --outputFile --coverage --mode --isolate --globals --injectCjsGlobals --dom --browser
  --pool --execArgv --vmMemoryLimit --fileParallelism --maxWorkers --environment --passWithNoTests --logHeapUsage
  --detectAsyncLeaks --allowOnly --dangerouslyIgnoreUnhandledErrors --shard --changed --sinceLastRun --lastFailed
  --sequence --inspect --inspectBrk --testTimeout --hookTimeout --bail --retry --repeats --diff --exclude
  --expandSnapshotDiff --disableConsoleIntercept --typecheck -p --project --slowTestThreshold --teardownTimeout
  --cache --maxConcurrency --fsModuleCache --fsModuleCachePath --expect --printConsoleTrace --includeTaskLocation
  --attachmentsDir --run --no-color --clearScreen --configLoader --standalone --mergeReports --listTags --clearCache
  --tagsFilter --strictTags --sharedViteServer --experimental -h --help
`
  .trim()
  .split(/\s+/)

/**
 * The error message for the first unknown flag, or undefined if all flags are known.
 * @param {readonly string[]} args
 */
export function describeUnknownFlag(args) {
  const vitestNames = new Set(VITEST_FLAGS.map(nameOf))
  const flags = args.filter((arg) => arg.startsWith('-'))
  const isOwn = (/** @type {string} */ flag) =>
    OWN_FLAGS.includes(flag) || OWN_FLAGS_WITH_VALUE.includes(flag.replace(/=.*/, ''))
  const unknown = flags.find((flag) => !isOwn(flag) && !vitestNames.has(nameOf(flag)))
  if (!unknown) return undefined
  return (
    `Unknown option '${unknown}'. The options are ${[...OWN_FLAGS, ...OWN_FLAGS_WITH_VALUE].join(', ')}, and those of Vitest.\n` +
    'To choose tests, name a part of their path: npm test -- 03-scheduler'
  )
}

/**
 * The error message if a step's number stands in the place of a test file's name. Otherwise undefined.
 * @param {readonly string[]} args
 */
export function describeStepNumber(args) {
  const words = args.filter((arg) => !OWN_FLAGS.includes(arg))
  const step = words.find((word, index) => /^\d+\.\d+$/.test(word) && !words[index - 1]?.startsWith('-'))
  if (!step) return undefined
  return (
    `npm test judges our solutions. To test your code of step ${step}: npm run lab ${step}\n` +
    `If you have changed the kit itself, check the step with: npm test -- --step ${step}`
  )
}

/** @param {string} arg */
export function isStepFlag(arg) {
  return /^--step(=|$)/.test(arg)
}

/**
 * `--no-file-parallelism` and `--fileParallelism=false` have the same name. So do `--retry` and `--retry.count`.
 * @param {string} flag
 */
function nameOf(flag) {
  const [name = ''] = flag.replace(/^--no-/, '--').split(/[.=]/)
  return name.replace(/(?<=\w)-([a-z])/g, (_, letter) => letter.toUpperCase())
}
