/** What a whole run of `npm test` prints: its progress, each failure at once, the skips, and the slowest files. */
import type { Reporter, TestCase, TestModule } from 'vitest/node'
import type { TestFile } from '#testing/test-tags.ts'

type TestError = ReturnType<TestModule['errors']>[number]

const SLOWEST = 20
const MAX_ERROR_LINES = 40
/** With this pause between two lines, a green run fits on a screen. */
const PROGRESS_EVERY_MS = 30_000
/** Other output of a test is shown only if its file fails. */
const ALWAYS_SHOWN = /^RETRY\b/

/**
 * The longest files run first, so an early "9 of 628 files" would suggest hours. The total is shown only in the second half.
 *
 * @param allFiles the number of test files, if several runs share this reporter
 */
export function reportProgress(title: string, write: (text: string) => void, allFiles?: number): Reporter {
  const startMs = Date.now()
  let shownMs = Number.NEGATIVE_INFINITY
  let total = allFiles
  let ended = 0
  return {
    onTestRunStart(files) {
      total ??= files.length
    },
    onTestModuleEnd() {
      ended++
      if (ended !== total && Date.now() - shownMs < PROGRESS_EVERY_MS) return
      shownMs = Date.now()
      const after = `after ${Math.round((shownMs - startMs) / 1000)} s`
      if (ended >= total! / 2) write(`${title}: ${ended} of ${total} files ${after}`)
      else write(`${title}: ${ended} ${ended === 1 ? 'file' : 'files'} ${after}. The longest files run first.`)
    },
  }
}

/**
 * Vitest's own reporter explains failures only at the end of a run, which can be half an hour away.
 *
 * With `namesCommands`, the report ends with the commands that repeat the failed files.
 */
export function reportFailuresAtOnce(write: (text: string) => void, { namesCommands = true } = {}): Reporter {
  const report = (place: string, errors: readonly TestError[]) => {
    if (errors.length > 0) write(`\nFAILED ${place}\n${errors.map(describeError).join('\n')}\n`)
  }
  /** By the id of the test, suite or file that has printed it. It may contain the seed of a random test. */
  const printed = new Map<string | undefined, string>()
  return {
    onUserConsoleLog({ taskId, content }) {
      if (ALWAYS_SHOWN.test(content)) write(content.trimEnd())
      else printed.set(taskId, (printed.get(taskId) ?? '') + content)
    },
    onTestCaseResult(test) {
      const result = test.result()
      if (result.state === 'failed') report(`${test.module.relativeModuleId} > ${test.fullName}`, result.errors)
    },
    onTestSuiteResult: (suite) => report(`${suite.module.relativeModuleId} > ${suite.fullName}`, suite.errors()),
    onTestModuleEnd(module) {
      report(module.relativeModuleId, module.errors())
      if (module.state() !== 'failed') return
      const tasks = [module, ...module.children.allSuites(), ...module.children.allTests('failed')]
      const output = tasks.map(({ id }) => printed.get(id) ?? '').join('')
      if (output !== '') write(`Output of ${module.relativeModuleId}:\n${output}`)
    },
    onTestRunEnd(modules, unhandledErrors) {
      report('outside of any test', unhandledErrors)
      if (!namesCommands) return
      const failed = modules.filter((module) => module.state() === 'failed')
      for (const { relativeModuleId } of failed) write(`To repeat a failure: npm test -- ${relativeModuleId}`)
    },
  }
}

/** The time of a file includes its imports and hooks. */
export function describeSlowest(modules: readonly TestModule[]): string {
  const files = modules.map((module) => {
    const { collectDuration, duration } = module.diagnostic()
    return { path: module.relativeModuleId, seconds: (collectDuration + duration) / 1000 }
  })
  const slowest = files.sort((a, b) => b.seconds - a.seconds).slice(0, SLOWEST)
  const lines = slowest.map(({ path, seconds }) => `${seconds.toFixed(0).padStart(6)} s  ${path}`)
  return ['The slowest files:', ...lines].join('\n')
}

/** A line for each file that a sampled run leaves out, and for each such test in the files that have run. */
export function describeNotSampled(files: readonly TestFile[], modules: readonly TestModule[]): string {
  const paths = files.filter(({ tags }) => tags.includes('not-sampled')).map(({ path }) => path)
  const tests = modules
    .flatMap((module) => [...module.children.allTests('skipped')])
    .filter(({ tags }) => tags.includes('not-sampled'))
    .map((test) => `${test.module.relativeModuleId} > ${test.fullName}`)
  return ['Files and tests that never run with --sampled:', ...paths, ...tests.sort()].join('\n  ')
}

/** A line for each cause of skipped tests. A test that lacks two tools counts for both. */
export function describeSkips(modules: readonly TestModule[]): string[] {
  const counts = new Map<string, number>()
  for (const module of modules) {
    for (const test of module.children.allTests('skipped')) {
      for (const cause of causesOfSkip(test)) counts.set(cause, (counts.get(cause) ?? 0) + 1)
    }
  }
  return [...counts].map(([cause, count]) => `SKIPPED: ${count} ${count === 1 ? 'test' : 'tests'} (${cause})`)
}

function causesOfSkip(test: TestCase): string[] {
  const { lacks } = test.meta()
  if (lacks) return lacks.split(' and ').map((missing) => `missing: ${missing}`)
  if (process.env.TEST_SAMPLES_LOG && test.tags.includes('not-sampled')) return ['too long for --sampled']
  const result = test.result()
  if (result.state === 'skipped' && result.note) return [result.note]
  return [test.options.mode === 'run' ? 'a hook has failed' : 'not chosen, or not meant for this system']
}

/**
 * A learner who runs a lab's test file could take a green result for their own. Undefined if no such file has run.
 * @param paths of the test files, from the repository's root
 */
export function describeJudged(paths: readonly string[]): string | undefined {
  const labs = new Set(paths.flatMap((path) => /^labs\/0?(\d+)-[^/]+\/tests\//.exec(path)?.[1] ?? []))
  if (labs.size === 0) return undefined
  const command = labs.size === 1 ? `npm run lab ${[...labs][0]}` : 'npm run lab'
  return `These tests have judged our solutions, not your code. To test your code: ${command}`
}

function describeError({ message, diff, stacks }: TestError): string {
  const lines = [message, diff ?? ''].join('\n').trimEnd().split('\n').slice(0, MAX_ERROR_LINES)
  const places = (stacks ?? []).slice(0, 3).map(({ file, line }) => `at ${file}:${line}`)
  return [...lines, ...places].map((line) => `  ${line}`).join('\n')
}
