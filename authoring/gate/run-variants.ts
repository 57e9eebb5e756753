/**
 * Runs test files against hundreds of variants of the source in one Vitest process: solutions with a mistake, or with
 * stubs in place of some steps.
 *
 * Files are not isolated from each other: a worker keeps loaded modules. Only the changed files and the files that
 * import them are loaded again. For that, they get separate names, such as `queue.ts?changes=17`. Tests with the same
 * changes share them.
 *
 * A mistake can cause an endless loop. A worker that is blocked by one is ended, and its other tests run again.
 */

import { readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { type Plugin, type Rollup, transformWithOxc } from 'vite'
import { createVitest, type TestModule } from 'vitest/node'
import { createImportGraph } from '#cli/edition/import-graph.ts'
import { listenForSigns, SignsOfLife, WorkClock } from '#course/runner/testing/signs-of-life.ts'
import { withSlashes } from '#loading/component-sources.ts'
import { optimizeLate } from '#loading/node-flags.ts'
import { NO_MODULE_CACHE } from '#testing/no-module-cache.ts'

/** One test file on a changed source. */
export interface VariantTest {
  /** Absolute path of the test file. */
  readonly file: string
  /** Only the tests with this text in their titles run. Default: all. */
  readonly title?: string
  /** The changed files' texts by absolute path. */
  readonly changes: ReadonlyMap<string, string>
}

export interface VariantRunner<Test extends VariantTest> {
  /** @param ended is called for each test as soon as it has ended; without a module, it has blocked or ended its worker */
  run(tests: readonly Test[], ended: (test: Test, module: TestModule | undefined) => void): Promise<void>
  close(): Promise<void>
}

export interface VariantOptions {
  /** Absolute path. */
  readonly setupFile: string
  /** See kit/testing/timeout-factor.ts. Only an endless wait takes so long, also on a busy machine. */
  readonly timeoutFactor: number
  /** The share of the seeds that simulations try. Default: SEED_SHARE, or all. */
  readonly seedShare?: number
}

/** No test of a step computes for so long without a pause: its code is in an endless loop. */
const ENDLESS_AFTER_MS = 4_000
const LOOK_EVERY_MS = 500

export async function createVariantRunner<Test extends VariantTest>(
  root: string,
  { setupFile, timeoutFactor, seedShare }: VariantOptions,
): Promise<VariantRunner<Test>> {
  optimizeLate()
  const all: Test[] = []
  let report: (module: TestModule) => void = () => {}
  const vitest = await createVitest(
    {
      config: false,
      root,
      watch: false,
      ...NO_MODULE_CACHE,
      silent: true,
      pool: 'threads',
      isolate: false,
      maxWorkers: Math.max(2, availableParallelism() - 1),
      reporters: [{ onTestModuleEnd: (module: TestModule) => report(module) }],
      setupFiles: [setupFile, join(root, 'kit/course/runner/testing/heartbeat.ts')],
      testTimeout: 24_000 * timeoutFactor,
      hookTimeout: 24_000 * timeoutFactor,
      expect: { poll: { timeout: 10_000 * timeoutFactor } },
      env: { TEST_TIMEOUT_FACTOR: `${timeoutFactor}`, ...(seedShare && { SEED_SHARE: `${seedShare}` }) },
    },
    { plugins: [variantsPlugin(root, all)], oxc: false },
  )
  const testOf = (moduleId: string) => all[splitId(moduleId).test ?? -1]

  /** Returns the test that has blocked its worker, if one has: then, the others have not all run. */
  async function runUntilBlocked(tests: readonly Test[], ended: (test: Test, module: TestModule) => void) {
    const signs = new SignsOfLife()
    const clock = new WorkClock()
    let blocked: Test | undefined
    report = (module) => {
      const test = testOf(module.moduleId)
      signs.ended(module.moduleId)
      if (test && !blocked) ended(test, module)
    }
    const listener = listenForSigns((sign) => signs.sign(sign, clock.now()))
    const looker = setInterval(() => {
      const [silent] = signs.silent(ENDLESS_AFTER_MS * timeoutFactor, clock.now())
      if (blocked || !silent) return
      blocked = testOf(silent.file)
      // The first request makes Vitest wait for its workers. The second one ends them.
      if (blocked) for (const _ of [1, 2]) void vitest.cancelCurrentRun('test-failure')
    }, LOOK_EVERY_MS)
    const first = all.length
    all.push(...tests)
    const project = vitest.getRootProject()
    try {
      await vitest.runTestSpecifications(
        tests.map(({ file, title }, index) =>
          project.createSpecification(
            `${withSlashes(file)}?test=${first + index}`,
            title ? { testNamePattern: patternOf(title) } : {},
          ),
        ),
      )
    } finally {
      clearInterval(looker)
      listener.stop()
    }
    return blocked
  }

  return {
    async run(tests, ended) {
      const left = new Set(tests)
      const end = (test: Test, module?: TestModule) => {
        left.delete(test)
        ended(test, module)
      }
      while (left.size > 0) {
        const before = left.size
        const blocked = await runUntilBlocked([...left], end)
        // Without any progress, the first test has ended its worker.
        const lost = blocked ?? (left.size === before ? [...left][0] : undefined)
        if (lost) end(lost)
      }
    },
    close: () => vitest.close(),
  }
}

/** The text may reach from the name of a suite into that of its test. Vitest joins them with ` > `. */
function patternOf(text: string): RegExp {
  return new RegExp(text.split(' ').map(RegExp.escape).join(' (?:> )?'))
}

/** Serves the texts of changed files, and gives separate names to them and to the files that import them. */
function variantsPlugin(root: string, tests: readonly VariantTest[]): Plugin {
  const sets = new ChangeSets()
  const graph = createImportGraph((path) => readFileSync(join(root, path), 'utf8'))
  const loadedBy = new Map<string, ReadonlySet<string>>()
  /** JavaScript by TypeScript. */
  const compiled = new Map<string, string>()
  const resolutions = new Map<string, ReturnType<Rollup.PluginContext['resolve']>>()
  return {
    name: 'variants',
    enforce: 'pre',
    async resolveId(specifier, importer, options) {
      const { file, test, set } = splitId(importer ?? '')
      const changes = test === undefined ? sets.at(set) : tests[test]!.changes
      if (!changes) return undefined
      const place = `${dirname(file)} ${specifier}`
      const resolution = resolutions.get(place) ?? this.resolve(specifier, file, { ...options, skipSelf: true })
      resolutions.set(place, resolution)
      const resolved = await resolution
      if (!resolved || resolved.external || resolved.id.includes('/node_modules/')) return resolved
      const path = withSlashes(relative(root, resolved.id))
      const loaded = loadedBy.get(path) ?? graph.loadedBy([path])
      loadedBy.set(path, loaded)
      const own = [...changes].filter(([changed]) => loaded.has(withSlashes(relative(root, changed))))
      return own.length > 0 ? { ...resolved, id: `${resolved.id}?changes=${sets.add(own)}` } : resolved
    },
    async load(id) {
      const { file, set } = splitId(id)
      if (!file.endsWith('.ts')) return undefined
      const text = sets.at(set)?.get(file) ?? readFileSync(file, 'utf8')
      const code = compiled.get(text) ?? (await transformWithOxc(text, file)).code
      compiled.set(text, code)
      // The tools print no stacks, so a source map would be of no use.
      return { code, map: { mappings: '' }, moduleType: 'js' }
    },
  }
}

/** Numbers the sets of changes. Equal sets have the same number. */
class ChangeSets {
  readonly #sets: VariantTest['changes'][] = []
  readonly #numbers = new Map<string, number>()
  readonly #texts = new Map<string, number>()

  at(number: number | undefined): VariantTest['changes'] | undefined {
    return this.#sets[number ?? -1]
  }

  add(changes: readonly (readonly [path: string, text: string])[]): number {
    const key = changes.map(([path, text]) => `${path} ${numberIn(this.#texts, text)}`).join('\n')
    const number = numberIn(this.#numbers, key)
    this.#sets[number] ??= new Map(changes.map(([path, text]) => [withSlashes(path), text]))
    return number
  }
}

function numberIn<Key>(numbers: Map<Key, number>, key: Key): number {
  const number = numbers.get(key) ?? numbers.size
  numbers.set(key, number)
  return number
}

/** `queue.ts?changes=17`, or `step-1.test.ts?test=4`. */
function splitId(id: string): { file: string; test?: number; set?: number } {
  const [, file, kind, number] = /^(.*)\?(test|changes)=(\d+)$/.exec(id) ?? []
  if (!file) return { file: id }
  return kind === 'test' ? { file, test: Number(number) } : { file, set: Number(number) }
}
