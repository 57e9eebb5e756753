/**
 * A step that passes over RPC gets a second opinion: its public tests run once more, as in `npm run lab`.
 *
 * Over RPC, the code gets copies of the tests' objects, its calls of given code cannot be watched, and random tests
 * draw other seeds. So some mistakes show only when tests and code share a process. This run is such a process, in a
 * sandbox.
 *
 * Guarantee: its answer can only take a pass away, because the submission can forge it. Nothing leaves that sandbox but
 * which of the judge's own tests have failed, so no text of our code reaches a student.
 */
import {
  type StepRun,
  type TestFailure,
  type TestOutcome,
  titleWithoutSource,
} from '#course/runner/outcomes/outcome.ts'
import type { Answer } from './run-tests.ts'
import type { RunAsAtHome } from './start-runs.ts'

const NO_ANSWER = 'the tests did not finish when they ran in one process with the code'

/**
 * @param run in which the judge's own tests have passed
 * @param files the step's test files, from the root
 * @param titles if the judge has run only these tests, the others do not count here either
 */
export async function withSecondOpinion(
  run: StepRun,
  files: readonly string[],
  runAsAtHome: RunAsAtHome,
  titles?: readonly string[],
): Promise<StepRun> {
  const answers: Answer[] = []
  for (const file of files) {
    const answer = await runAsAtHome(file)
    // A time-out is judged again, and then becomes a question.
    if (!answer || answer.isOutOfTime)
      return { ...run, ending: { status: 'timeout', detail: NO_ANSWER, unanswered: true } }
    answers.push(answer)
  }
  const counts = (title: string) => titles?.includes(title) ?? true
  const failed = new Set(answers.flatMap((answer) => answer.failed).filter(counts))
  const failure = failureIn(run)
  const withAnswer = (test: TestOutcome): TestOutcome => {
    const title = titleWithoutSource(test)
    if (failed.has(title)) return { ...test, state: 'failed', failure }
    return test.texts?.watchesGivenCode && counts(title) ? { ...test, state: 'passed' } : test
  }
  const tests = run.tests.map(withAnswer)
  const hasFailed = failed.size > 0 || answers.some(({ hasError }) => hasError)
  const isExplained = tests.some(({ state }) => state === 'failed')
  return { ...run, tests, ...(hasFailed && !isExplained && { problem: failure }) }
}

function failureIn({ step }: StepRun): TestFailure {
  const message = `The code fails when it runs in one process with the tests. To see why: npm run lab ${step.id}`
  return { name: 'AssertionError', message }
}
