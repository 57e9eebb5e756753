/**
 * A test that teaches when it fails.
 *
 * `labTest` is Vitest's `it` with the texts that the lab runner prints on failure: the scenario, the rule that was
 * broken and its source. The actual and the expected result come from the failed assertion itself. A test with several
 * checks tells with `noteRule` and `noteInput` what the next ones are about.
 */
import { it, type RunnerTestFile } from 'vitest'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { describeValue } from './by-meaning.ts'
import { limitOfTest } from './timeout-factor.ts'

export interface TestTexts {
  /** The situation, as a story in one to three sentences. */
  readonly scenario: string
  /** The rule that the code must keep. */
  readonly rule: string
  /** After a failure: the input of the check that has failed, if the test has noted it. */
  readonly input?: string
  /** Where the rule comes from: `Raft §5.2`, `KEP-3866`, an upstream file or symbol. */
  readonly source: string
  /**
   * The symbol of a part. The test is about something that the guide leaves until that part is written. Until then, a
   * failure counts as waiting, and blames nothing. The parts that fail it still get no ✔ and no credit.
   */
  readonly waitsFor?: string
  /** Milliseconds before the test is given up; only slow tests need it. */
  readonly timeoutMs?: number
  /**
   * The test watches given code that the learner's calls, so it works only in one process with both. The checker leaves
   * it to its second run, which is such a process.
   */
  readonly watchesGivenCode?: boolean
}

/** Details that a test may add while it runs. */
export interface LabTestContext {
  /** Records the seed of a random run, which the runner prints for replay. */
  seed(value: number): void
  /** Records the path of a page that shows the run, from the repository's root. */
  trace(path: string): void
  /** Sets the function that tells how far the run has come, for the report about a loop that does not end. */
  lastEvents(tell: () => readonly string[]): void
}

/** Writes a page that shows the run of a failed test, and returns its path from the repository's root. */
type FailurePageWriter = (about: {
  readonly title: string
  readonly testFile: string
  readonly rule: string
  /** The message of the failed check, in one line. */
  readonly message: string
}) => string

/** Of the test that is running: tests of a file run one after the other. */
const failurePageWriters: FailurePageWriter[] = []

/** Sets the function that writes a page if the running test fails. It replaces an earlier one. */
export function leaveWhenFailing(write: FailurePageWriter): void {
  failurePageWriters.splice(0, 1, write)
}

/** What the running test has noted about its present check. */
let noted: { scenario?: string; rule?: string; source?: string | undefined; input?: unknown } = {}

/** The checks after this call are about another rule than the test's first. The input noted before no longer holds. */
export function noteRule(rule: string, source?: string): void {
  noted = { rule, source }
}

/** The checks after this call are about this input. A string is shown as it is, and any other value as in code. */
export function noteInput(input: unknown): void {
  noted = { ...noted, input }
}

/** The checks after this call, up to the next `noteRule`, are about another situation than the test's first. */
export function noteScenario(scenario: string): void {
  noted = { ...noted, scenario, input: undefined }
}

function withNotes(texts: TestTexts): TestTexts {
  const { scenario = texts.scenario, rule = texts.rule, source = texts.source, input } = noted
  if (input === undefined) return { ...texts, scenario, rule, source }
  return { ...texts, scenario, rule, source, input: typeof input === 'string' ? input : describeValue(input) }
}

declare global {
  /** The learner's parts that the running test has called. They add themselves: `kit/loading/call-records.ts`. */
  var calledParts: Set<string> | undefined
  /** The seed and the last events of the running test, as far as it has noted them. */
  var describeRun: (() => readonly string[]) | undefined
}

declare module 'vitest' {
  interface TaskMeta {
    texts?: TestTexts
    seed?: number
    trace?: string
    /** The test has ended, even if after its timeout. */
    finished?: boolean
    /** The learner's parts that the test has called. */
    called?: string[]
    /** The tools for lack of which the test is skipped. */
    lacks?: string
  }
}

type TestBody = (context: LabTestContext) => void | Promise<void>

export function labTest(title: string, texts: TestTexts, run: TestBody): void {
  addTest(title, texts, run)
}

/** As Vitest's `it.only`: the other tests of the file are left out. */
labTest.only = (title: string, texts: TestTexts, run: TestBody): void => addTest(title, texts, run, 'only')

/** As Vitest's `it.skip`: this test is left out. */
labTest.skip = (title: string, texts: TestTexts, run: TestBody): void => addTest(title, texts, run, 'skip')

function addTest(title: string, texts: TestTexts, run: TestBody, mode?: 'only' | 'skip'): void {
  const skip = mode === 'skip' || (texts.watchesGivenCode === true && process.env.JUDGED_OVER_RPC === '1')
  // An editor's test button finds a test by the title that stands in the file.
  it(title, {
    skip,
    only: mode === 'only',
    meta: { texts },
    ...(texts.timeoutMs !== undefined && { timeout: limitOfTest(texts.timeoutMs) }),
  }, async ({ task }) => {
    refuseOtherRoot(task.file)
    failurePageWriters.length = 0
    noted = {}
    const called = new Set<string>()
    globalThis.calledParts = called
    let lastEvents = (): readonly string[] => []
    globalThis.describeRun = () => [
      ...(task.meta.seed === undefined ? [] : [`The seed was ${task.meta.seed}.`]),
      ...lastEvents(),
    ]
    try {
      await run({
        seed(value) {
          task.meta.seed = value
        },
        trace(path) {
          task.meta.trace = path
        },
        lastEvents(tell) {
          lastEvents = tell
        },
      })
      task.meta.finished = true
    } catch (error) {
      if (isNotImplemented(error)) throw error
      const message = String(error instanceof Error ? error.message : error).split('\n', 1)[0]!
      task.meta.texts = withNotes(texts)
      const { rule } = task.meta.texts
      task.meta.trace ??= failurePageWriters[0]?.({ title, testFile: task.file.name, rule, message })
      throw error
    } finally {
      if (called.size > 0) task.meta.called = [...called]
    }
  })
}

/**
 * Vitest looks for its configuration only in the folder where it is started. Without ours, a lab's tests would import
 * the solutions, and pass whatever the learner has written.
 *
 * @param file its name is its path from Vitest's root
 */
function refuseOtherRoot({ filepath, name }: RunnerTestFile): void {
  const inLab = /(^|\/)labs\/\d\d-[^/]+\/tests\//
  if (!inLab.test(filepath) || inLab.test(name)) return
  throw new Error(
    'Vitest was started inside labs/, where it would test our solutions instead of your code. ' +
      'Start it in the folder that contains vitest.config.ts.',
  )
}
