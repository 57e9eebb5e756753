/**
 * The Vitest projects in which tests judge the learner's files. `npm run lab`, `npx vitest` and an editor's test button
 * all use them, so a test gives the same verdict wherever it is started.
 *
 * Each lab is a project of its own, in which that lab is the learner's and all others are solutions. So is each whole
 * component, in which only its own file is the learner's.
 */

import type { Plugin } from 'vite'
import type { TestProjectInlineConfiguration } from 'vitest/config'
import type { PoolRunnerInitializer } from 'vitest/node'
import { learnersFiles } from '#loading/component-sources.ts'
import { withWatchedLoops } from '#loading/watch-loops.ts'
import { NO_MODULE_CACHE } from '#testing/no-module-cache.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import type { Lab, Step } from '../../catalog.ts'
import { IS_DEBUGGED } from './signs-of-life.ts'

export interface LabSteps {
  readonly lab: Lab
  readonly steps: readonly Step[]
}

export interface ProjectOptions {
  /** Written with `/`. */
  readonly root: string
  /** Gives test files other texts than the disk has. */
  readonly plugins?: readonly Plugin[] | undefined
  /** Other texts for some of the learner's files, by path from the root. They may change between runs. */
  readonly replaced?: ReadonlyMap<string, string>
  /** A loop of the learner's that computes for seconds ends its test file. The checker has limits of its own. */
  readonly watchesLoops?: boolean | undefined
  readonly pool?: PoolRunnerInitializer | undefined
  readonly testTimeoutMs?: number | undefined
  /**
   * Test files take turns in the same threads. This module is loaded before each, and has to clean up after the one
   * before.
   */
  readonly cleanUp?: string | undefined
  /** Flags of Node for the threads in which the tests run. */
  readonly nodeFlags?: readonly string[] | undefined
  /** Vitest itself reports the results, and not the lab runner. Only then do the learner's own test files run. */
  readonly isPlainVitest?: boolean | undefined
}

/**
 * A test that waits for something that never happens should not keep a learner waiting. No correct one comes near this
 * limit.
 */
const TEST_TIMEOUT_MS = 10_000
/** Every limit becomes days, so that nothing times out at a breakpoint. A timer of Node can wait for 24 days. */
const DEBUGGER_FACTOR = 20_000

export function labProjects(selection: readonly LabSteps[], options: ProjectOptions): TestProjectInlineConfiguration[] {
  const { root, plugins = [], replaced, cleanUp, isPlainVitest } = options
  // A debugger would step into the added code.
  const prepare = options.watchesLoops && !IS_DEBUGGED ? withWatchedLoops : undefined
  const timeoutMs = IS_DEBUGGED
    ? TEST_TIMEOUT_MS * DEBUGGER_FACTOR
    : (options.testTimeoutMs ?? TEST_TIMEOUT_MS * timeoutFactor)
  return selection.flatMap(splitWholeSteps).map(({ lab, steps }) => {
    const whole = steps.find((step) => step.whole)
    const only = whole?.files.map((path) => `labs/${lab.name}/src/${path}`)
    const tests = steps.flatMap(({ id, tests }) => tests.map((test) => ({ id, path: `labs/${lab.name}/${test}` })))
    const ownTests = isPlainVitest && !whole ? [`labs/${lab.name}/src/**/*.test.ts`] : []
    return {
      extends: false,
      root,
      // An unused import is dropped, as in a page, in a cluster and in the checker. Our tsconfig.json would keep it.
      oxc: { typescript: { onlyRemoveTypeImports: false } },
      plugins: [...plugins, learnersFiles(String(lab.number), root, only, replaced, prepare)],
      test: {
        name: whole?.id ?? lab.name,
        include: [...tests.map(({ path }) => path), ...ownTests],
        // Quicker to start than processes, by a third of the learner's waiting time.
        pool: options.pool ?? 'threads',
        execArgv: [...(options.nodeFlags ?? [])],
        isolate: cleanUp === undefined,
        ...NO_MODULE_CACHE,
        setupFiles: [
          ...(cleanUp ? [cleanUp] : []),
          ...(options.pool ? [`${root}/kit/course/runner/testing/forget-replaced-files.ts`] : []),
          `${root}/kit/course/runner/testing/heartbeat.ts`,
          ...(isPlainVitest ? [`${root}/kit/course/runner/testing/plain-vitest.ts`] : []),
        ],
        // One after the other.
        sequence: { setupFiles: 'list' },
        // If CI is set, Vitest would fail a test with `.only`. A learner's report explains that mark in its own words.
        ...(options.watchesLoops && { allowOnly: true }),
        testTimeout: timeoutMs,
        hookTimeout: timeoutMs,
        expect: { poll: { timeout: timeoutMs / 2 } },
        env: IS_DEBUGGED ? { TEST_TIMEOUT_FACTOR: String(DEBUGGER_FACTOR) } : {},
        provide: {
          stepOf: Object.fromEntries(tests.map(({ id, path }) => [`${root}/${path}`, id])),
          ...(isPlainVitest && {
            ownCode: { root, lab: lab.name, steps: lab.steps.map(({ id, files }) => ({ id, files })) },
          }),
        },
      },
    }
  })
}

function splitWholeSteps({ lab, steps }: LabSteps): LabSteps[] {
  const groups = [steps.filter((step) => !step.whole), ...steps.filter((step) => step.whole).map((step) => [step])]
  return groups.filter((group) => group.length > 0).map((group) => ({ lab, steps: group }))
}
