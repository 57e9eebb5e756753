/** Runs public test files in the same process as a submission's code, each in a sandbox of its own. */
import { chmodSync, existsSync, linkSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { filesLoadedBy } from '#course/runner/verdict/loaded-files.ts'
import { PROGRAM } from '../rpc/program-name.ts'
import type { Workplace } from '../rpc/start-rpc.ts'
import type { Isolation } from '../sandbox/isolate.ts'
import { readAnswer } from '../sandbox/read-answer.ts'
import { NoSandbox, type SandboxPlace } from '../sandbox/sandbox.ts'
import type { Answer } from './run-tests.ts'

const RUNNER = 'checker/judge/as-at-home/run-tests.ts'
const TESTS = 'tests.mjs'
const MAX_ANSWER_BYTES = 1024 * 1024

/** Resolves to undefined if the sandbox has ended without a valid answer, or has run out of time. */
export type RunAsAtHome = (test: string) => Promise<Answer | undefined>

/**
 * The tests are bundled at the first run, so code that passes no step costs nothing.
 *
 * @param tests all test files that may be run, from the root
 */
export function startRuns(
  workplace: Workplace,
  start: Isolation['start'],
  tests: readonly string[],
  timeoutMs: number,
): RunAsAtHome {
  const { place, owner } = workplace
  let bundled: Promise<void> | undefined
  return async (test) => {
    bundled ??= bundleTests(workplace, tests)
    await bundled
    const program = mkdtempSync(join(place, 'tests-'))
    chmodSync(program, 0o755)
    linkSync(join(place, TESTS), join(program, TESTS))
    writeFileSync(join(program, PROGRAM), `import { run } from './${TESTS}'\nawait run(${JSON.stringify(test)})\n`)
    let timer: NodeJS.Timeout | undefined
    const startWithLimit = (sandboxPlace: SandboxPlace) => {
      const sandbox = start(sandboxPlace)
      timer = setTimeout(sandbox.kill, timeoutMs)
      return sandbox
    }
    try {
      return parseAnswer(await readAnswer(startWithLimit, { program, owner }, MAX_ANSWER_BYTES))
    } catch (error) {
      if (error instanceof NoSandbox) throw error
      return undefined
    } finally {
      clearTimeout(timer)
    }
  }
}

async function bundleTests({ root, lab, place, bundler }: Workplace, tests: readonly string[]): Promise<void> {
  // The submission's imports must not decide which files the bundler can read.
  const read = (path: string) => (path.startsWith(`labs/${lab}/src/`) ? '' : readFileSync(join(root, path), 'utf8'))
  const files = [...filesLoadedBy([RUNNER, ...tests], read)].filter((path) => existsSync(join(root, path)))
  const loaders = tests.map((test) => `${JSON.stringify(test)}: () => import(${JSON.stringify(`./${test}`)})`)
  const entry = [
    `import { runTests } from './${RUNNER}'`,
    `const loaders = { ${loaders.join(', ')} }`,
    'export const run = (test) => runTests(test, loaders[test])',
  ]
  const { code } = await bundler.bundle({ entry: entry.join('\n'), files, hasSourceMap: false })
  writeFileSync(join(place, TESTS), code)
}

/** The submission can write anything into the answer. */
function parseAnswer(text: string): Answer | undefined {
  const { failed, hasError, isOutOfTime } = Object(JSON.parse(text)) as Record<string, unknown>
  if (!Array.isArray(failed)) return undefined
  const titles = failed.map((title) => (typeof title === 'string' ? title : ''))
  return { failed: titles, hasError: hasError !== false, isOutOfTime: isOutOfTime !== false }
}
