/** What a whole run of `npm test` says besides Vitest's own report: each failure at once, and the slowest files. */
import type { Reporter, TestModule } from 'vitest/node'

type TestError = ReturnType<TestModule['errors']>[number]

const SLOWEST = 20
const MAX_ERROR_LINES = 40

/** Vitest explains failures only at the end of a run, which can be half an hour away. */
export function reportFailuresAtOnce(write: (text: string) => void): Reporter {
  const report = (place: string, errors: readonly TestError[]) => {
    if (errors.length > 0) write(`\nFAILED ${place}\n${errors.map(describeError).join('\n')}\n`)
  }
  return {
    onTestCaseResult(test) {
      const result = test.result()
      if (result.state === 'failed') report(`${test.module.relativeModuleId} > ${test.fullName}`, result.errors)
    },
    onTestSuiteResult: (suite) => report(`${suite.module.relativeModuleId} > ${suite.fullName}`, suite.errors()),
    onTestModuleEnd: (module) => report(module.relativeModuleId, module.errors()),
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

function describeError({ message, diff, stacks }: TestError): string {
  const lines = [message, diff ?? ''].join('\n').trimEnd().split('\n').slice(0, MAX_ERROR_LINES)
  const places = (stacks ?? []).slice(0, 3).map(({ file, line }) => `at ${file}:${line}`)
  return [...lines, ...places].map((line) => `  ${line}`).join('\n')
}
