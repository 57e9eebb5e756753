/** Plays the demo of a step in a thread of its own, which can be ended if the code never comes back. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { threadId, Worker } from 'node:worker_threads'
import { bundle, REQUIRE } from '#loading/bundle.mjs'
import { embedSchemas } from '#loading/plugins/embed-schemas.ts'
import { exampleFiles } from '#simulation/terminal/example-files.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import { STUCK_AFTER_MS } from '../testing/signs-of-life.ts'
import type { DemoSource } from './find-demo.ts'
import type { PlayedDemo } from './record-demo.ts'

/** Whose code plays: see `bundle`. */
export type DemoCode = Pick<Parameters<typeof bundle>[0], 'mine' | 'only' | 'replaced'>

/** Wrong code may fill the memory. That must end only its own thread. */
const LIMITS = { maxOldGenerationSizeMb: 1024 }

let played = 0

/** @param signal ends the demo, which then rejects */
export async function playDemo(
  root: string,
  source: DemoSource,
  code: DemoCode,
  signal?: AbortSignal,
): Promise<PlayedDemo> {
  const file = join(root, '.lab', 'demos', `${process.pid}-${threadId}-${played++}.mjs`)
  mkdirSync(dirname(file), { recursive: true })
  const text = await bundleDemo(root, source, code)
  signal?.throwIfAborted()
  writeFileSync(file, text)
  const worker = new Worker(file, { execArgv: [], stdout: true, stderr: true, resourceLimits: LIMITS })
  let timer: NodeJS.Timeout | undefined
  try {
    return await new Promise<PlayedDemo>((resolve, reject) => {
      worker.once('message', resolve)
      worker.once('error', reject)
      worker.once('exit', () => reject(new Error('It ended early.')))
      signal?.addEventListener('abort', () => reject(signal.reason))
      const limitMs = STUCK_AFTER_MS * timeoutFactor
      if (Number.isFinite(limitMs)) timer = setTimeout(() => reject(new Error('It took too long.')), limitMs)
    })
  } finally {
    clearTimeout(timer)
    await worker.terminate()
    rmSync(file, { force: true })
  }
}

async function bundleDemo(root: string, source: DemoSource, code: DemoCode): Promise<string> {
  const definition =
    'module' in source
      ? `import * as demos from './${source.module}'`
      : `import { scriptDemo } from '#course/runner/demos/script-demo.ts'
        const demos = { demo: scriptDemo(${JSON.stringify(source.script)}, ${JSON.stringify(exampleFiles(root))}) }`
  const { text } = await bundle({
    ...code,
    runsIn: 'node',
    stdin: {
      contents: `import { parentPort } from 'node:worker_threads'
        import { recordDemo } from '#course/runner/demos/record-demo.ts'
        ${definition}
        parentPort.postMessage(await recordDemo(demos))`,
      resolveDir: root,
    },
    // The fixtures of the tests import it.
    external: ['vitest'],
    banner: { js: REQUIRE },
    plugins: [embedSchemas],
  })
  return text
}
