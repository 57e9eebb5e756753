/** The same run gives the same writes in Node and in browsers, where it is loaded as the site loads it. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import puppeteer from 'puppeteer-core'
import { beforeAll, expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { bundle } from '#loading/bundle.mjs'
import { createCollector, packChunk } from '#pages/linker/collect-modules.ts'
import { computedModules } from '#pages/linker/computed-modules.ts'
import { describeWith } from '#testing/tools.ts'
import { run } from './fixed-run.ts'

const PROGRAM = 'kit/verification/simulation/fixed-run.ts'
const manifests = ['hello', 'stateful-set', 'daemon-set', 'sidecar']
  .map((name) => readFileSync(join(root, `kit/examples/${name}.yaml`), 'utf8'))
  .join('\n---\n')

describeWith(['chromium', 'firefox-esr'], 'a run', () => {
  let inNode: string[]
  let script: string
  beforeAll(async () => {
    inNode = await run(manifests)
    const modules = await createCollector(root, await computedModules(root)).modulesOf([
      PROGRAM,
      'kit/pages/linker/node/globals.ts',
    ])
    const worker = await bundle({ runsIn: 'page', entryPoints: [join(root, 'kit/pages/editor/page/worker.ts')] })
    script = `${packChunk('run', modules)};
      new Promise((resolve) => {
        const worker = new Worker(URL.createObjectURL(new Blob([${JSON.stringify(worker.text)}])))
        worker.onmessage = ({ data }) => resolve(data)
        worker.onerror = ({ message }) => resolve({ error: message })
        const input = ${JSON.stringify(manifests)}
        worker.postMessage({ chunks: [kitChunks.run], moved: {}, program: '${PROGRAM}', input })
      })`
  })

  it.each([
    ['chromium', 'chrome'],
    ['firefox-esr', 'firefox'],
  ] as const)('gives the same writes in %s', async (program, kind) => {
    const browser = await puppeteer.launch({
      browser: kind,
      timeout: 0,
      protocolTimeout: 0,
      executablePath: execFileSync('which', [program], { encoding: 'utf8' }).trim(),
      args: kind === 'chrome' && process.getuid?.() === 0 ? ['--no-sandbox'] : [],
    })
    try {
      expect(await (await browser.newPage()).evaluate(script)).toEqual({ result: inNode })
    } finally {
      await browser.close()
    }
  })
})
