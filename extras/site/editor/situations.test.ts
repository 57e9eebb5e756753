/**
 * Plays the situation of each step, as its page does in the picture. The solutions take the place of the learner's code.
 *
 * @module-tag slow
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { type Lab, readCatalog, type Step } from '#course/catalog.ts'
import { type DemoScript, findDemo } from '#course/runner/demos/find-demo.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { bundle, REQUIRE } from '#loading/bundle.mjs'
import { withCallRecords } from '#loading/call-records.ts'
import { embedSchemas } from '#loading/plugins/embed-schemas.ts'
import { unseenSteps } from '#pages/guides/unseen-steps.ts'
import { exampleFiles } from '#simulation/terminal/example-files.ts'
import type { createTerminal } from '#simulation/terminal/terminal.ts'
import { sample } from '#testing/sampling.ts'
import { situationOf } from './situations.ts'
import type { createScenario, StepNews } from './step-scenario.ts'

/** All other commands must succeed. */
const REFUSED = ['kubectl exec client -- wget -T 2 -qO- http://hello']

const files = exampleFiles()
const steps = readCatalog().flatMap((lab) => lab.steps.map((step) => ({ id: step.id, lab, step })))

let folder: string
let kit: { createScenario: typeof createScenario; createTerminal: typeof createTerminal }

beforeAll(async () => {
  const solutions = steps.flatMap(({ lab, step }) => step.files.map((file) => join(root, 'solutions', lab.name, file)))
  const { text } = await bundle({
    runsIn: 'node',
    stdin: {
      contents: "export * from './step-scenario.ts'; export * from '#simulation/terminal/terminal.ts'",
      resolveDir: import.meta.dirname,
    },
    replaced: new Map(solutions.map((path) => [path, withCallRecords(readFileSync(path, 'utf8'))])),
    banner: { js: REQUIRE },
    plugins: [embedSchemas],
  })
  folder = mkdtempSync(join(tmpdir(), 'situations-'))
  writeFileSync(join(folder, 'kit.mjs'), text)
  kit = await import(pathToFileURL(join(folder, 'kit.mjs')).href)
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const FAILS_ON_PURPOSE: Readonly<Record<string, readonly string[]>> = {
  '2.9': ['kubectl get configmap web'],
  '4.8': ['kubectl get configmap shared'],
}

const chosen = sample(
  steps,
  { of: 'steps', only: ['1.1', '2.4', '3.11', '4.10', '5.9', '6.10', '3.13'] },
  ({ id }) => id,
)

it.each(chosen.filter(({ id }) => !unseenSteps[id]))('calls the code of step $id', async ({ lab, step }) => {
  const demo = findDemo(root, lab, step)
  const { called, failed, errors } = await play(lab, step, situationOf(lab, step, demo)!)
  expect(errors).toEqual([])
  expect(called, "the step's parts that were called").not.toEqual([])
  // The gate for demos checks the commands of a demo.
  if (!demo || 'script' in demo) return
  if (demo.situation) expect(failed).toEqual(FAILS_ON_PURPOSE[step.id] ?? [])
  else expect(failed).toEqual(lab.number === 6 && !step.whole ? REFUSED : [])
})

async function play(lab: Lab, step: Step, { setUp, commands }: DemoScript) {
  let called: string[] = []
  const parts = readParts(root, lab, step).map(({ symbol }) => symbol)
  // The scenario tells the numbers of calls by a timer.
  vi.useFakeTimers({ toFake: ['setInterval'] })
  const scenario = kit.createScenario({ lab: lab.number, isSmall: step.small === true, parts }, (told) => {
    const news = told as StepNews
    if ('calls' in news) called = parts.filter((symbol) => news.calls[symbol]! > 0)
  })
  const cluster = await scenario.create(1)
  await scenario.setUp!(cluster)

  const terminal = kit.createTerminal({ cluster, files })
  const failed = new Set<string>()
  for (const command of [setUp, ...commands]) {
    await terminal.run(command, { write() {}, onFailure: () => failed.add(command) })
    await cluster.run(1_000)
  }
  vi.runOnlyPendingTimers()
  vi.useRealTimers()
  return { called, failed: [...failed], errors: cluster.errors }
}
