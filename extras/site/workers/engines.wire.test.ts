/**
 * The same run gives the same result in Node and in browsers, where it is loaded as the site loads it.
 *
 * @module-tag slow
 * @module-tag not-sampled
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { bundle } from '#loading/bundle.mjs'
import { createCollector } from '#pages/linker/collect-modules.ts'
import { computedModules } from '#pages/linker/computed-modules.ts'
import { BROWSERS } from '#testing/browsers.ts'
import type { Tab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import { run } from '#tests/simulation/fixed-run.ts'

const FIXED_RUN = 'tests/simulation/fixed-run.ts'
const LATE_REJECTION = 'extras/site/workers/late-rejection.fixture.ts'
const manifests = ['hello', 'stateful-set', 'daemon-set', 'sidecar']
  .map((name) => readFileSync(join(root, `kit/examples/${name}.yaml`), 'utf8'))
  .join('\n---\n')

let folder: string
let inNode: string[]
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'engines-'))
  inNode = await run(manifests)
  const collector = createCollector(root, await computedModules(root))
  const modules = await collector.modulesOf([FIXED_RUN, LATE_REJECTION, 'kit/pages/linker/node/globals.ts'])
  const worker = await bundle({ runsIn: 'page', entryPoints: [join(root, 'extras/site/workers/page/worker.ts')] })
  const unpackedChunk = JSON.stringify(Object.fromEntries(modules))
  const script = `const chunk = ${JSON.stringify(unpackedChunk)}
    function startProgram(program, input) {
      window.answer = undefined
      window.worker = new Worker(URL.createObjectURL(new Blob([${JSON.stringify(worker.text)}])))
      worker.onmessage = ({ data }) => { answer = data }
      worker.onerror = ({ message }) => { answer = { error: message } }
      worker.postMessage({ chunks: [chunk], moved: {}, program, input })
    }`
  writeFileSync(join(folder, 'run.js'), script)
  writeFileSync(join(folder, 'run.html'), '<meta charset="utf-8"><script src="run.js"></script>')
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

for (const [name, tools, open] of BROWSERS) {
  describeWith(tools, `a run in ${name}`, () => {
    let tab: Tab
    beforeAll(async () => {
      mkdirSync(join(folder, name))
      tab = await open(join(folder, name))
      await tab.goto(pathToFileURL(join(folder, 'run.html')).href)
    })
    afterAll(() => tab?.close())

    const answerOf = async (program: string, input: unknown) => {
      await tab.evaluate(`startProgram('${program}', ${JSON.stringify(input)})`)
      await expect.poll(() => tab.evaluate('answer'), { interval: 250 }).toBeTruthy()
      return tab.evaluate('answer')
    }

    it('gives the same writes as in Node', async () => {
      expect(await answerOf(FIXED_RUN, manifests)).toEqual({ result: inNode })
    })

    it('notices a promise that is rejected in its last moment', async () => {
      expect(await answerOf(LATE_REJECTION, 100)).toEqual({ result: 100 })
    })
  })
}
