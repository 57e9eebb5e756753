/** Runs the tests of a step on the player's copy of a component, as the checker does with a hand-in. */
import { describeFailedStep } from '#incidents/components/bug.ts'
import { failsOnlyNewerTests } from '#incidents/components/newer-tests.ts'
import type { SiteData } from '../../course-data/lab-data.ts'
import { runInWorker } from '../../editor/page/step-run.ts'
import { loadScript } from '../../workers/page/load-script.ts'

/**
 * Resolves with the problem, or with undefined if the tests pass.
 *
 * @param code all files of the components, by paths such as `03-scheduler/cache.ts`
 */
export async function testStep(
  id: string,
  code: Readonly<Record<string, string>>,
  rules: number,
): Promise<string | undefined> {
  await loadScript(`lab-${Number.parseInt(id, 10)}`)
  const data = (globalThis as SiteData).kitLab!
  const step = data.lab.steps.find((each) => each.id === id)!
  const ownFiles = Object.entries(code).filter(([path]) => path.startsWith(`${data.lab.name}/`))
  const texts = Object.fromEntries(ownFiles.map(([path, text]) => [`labs/${path.replace('/', '/src/')}`, text]))
  const options = { signal: new AbortController().signal, testBegins() {} }
  const { status, summary, tests, shown = 0 } = await runInWorker(data, step, texts, options)
  const failed = tests.filter(({ state }) => state !== 'passed').map(({ names }) => names.join(' '))
  if (status === 'wrong' && failsOnlyNewerTests(id, failed, rules)) return undefined
  return status === 'passed' ? undefined : describeFailedStep(id, tests[shown]?.names.join(': ') ?? summary)
}
