/** The stages of a whole component, for the verdict of its page. */
import type { JudgedTest } from './judge-test.ts'

type Test = Pick<JudgedTest, 'names' | 'state'>

/**
 * Returns sentences without the last full stop, or undefined if no stage fails.
 *
 * @param shown the test that the report is about
 */
export function describeStages(tests: readonly Test[], shown: Test | undefined): string | undefined {
  const failing = shown?.state === 'failed' ? stageOf(shown) : undefined
  if (!failing) return undefined
  const isDone = (number: number) => tests.every((test) => stageOf(test)?.number !== number || test.state === 'passed')
  const earlier = Array.from({ length: failing.number - 1 }, (_, at) => at + 1)
  const done = earlier.every(isDone) ? earlier : []
  const fails = `${failing.title}, fails`
  if (done.length === 0) return fails
  if (done.length === 1) return `Stage 1 is done. ${fails}`
  return `Stages 1 ${done.length === 2 ? 'and' : 'to'} ${done.length} are done. ${fails}`
}

/** The title is "Stage 2 of 5, replication and commit". */
function stageOf({ names }: Test): { readonly title: string; readonly number: number } | undefined {
  const [title, number] = names.map((name) => /^Stage (\d+) of \d+, .+/.exec(name)).find(Boolean) ?? []
  return title === undefined ? undefined : { title, number: Number(number) }
}
