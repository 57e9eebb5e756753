/**
 * Every cause of every incident: untouched it fails, its repairs pass, and the tempting wrong ones fail.
 *
 * These are well over a hundred clusters. They run from a bundle, which is several times quicker than under Vite.
 *
 * @module-tag slow
 */

import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { bundle, REQUIRE } from '#loading/bundle.mjs'
import { embedSchemas } from '#loading/plugins/embed-schemas.ts'
import { sample } from '#testing/sampling.ts'
import { INCIDENTS } from './list.ts'
import { ATTEMPTS } from './test-attempts.ts'

const PROGRAM = `
import { parentPort } from 'node:worker_threads'
import { INCIDENTS } from './list.ts'
import { testAttempt, testCause } from './test-incident.ts'
parentPort.on('message', async ([id, subject]) => {
  const incident = INCIDENTS.find((each) => each.id === id)
  const test = typeof subject === 'string' ? testCause : testAttempt
  parentPort.postMessage(await test(incident, subject).catch((error) => [error.stack]))
})`

const folder = mkdtempSync(join(tmpdir(), 'incidents-'))
let worker: Worker

beforeAll(async () => {
  const stdin = { contents: PROGRAM, resolveDir: import.meta.dirname }
  const { text } = await bundle({ runsIn: 'node', stdin, plugins: [embedSchemas], banner: { js: REQUIRE } })
  writeFileSync(join(folder, 'causes.mjs'), text)
  worker = new Worker(join(folder, 'causes.mjs'), { execArgv: [] })
})

afterAll(async () => {
  await worker?.terminate()
  rmSync(folder, { recursive: true })
})

// An incident of a component needs other code for that component, and so a bundle of its own.
for (const { id, causes } of INCIDENTS.filter(({ kind }) => kind !== 'component')) {
  describe(id, () => {
    const chosen = sample(causes, { of: 'causes and attempts', first: 1 }, (cause) => `${id} ${cause}`)
    it.each(chosen)('with the cause %s is solved by its repairs, and by nothing else that is tried', async (cause) => {
      worker.postMessage([id, cause])
      expect(await once(worker, 'message')).toEqual([[]])
    })

    const attempts = ATTEMPTS.filter(({ incident }) => incident === id)
    const sampledAttempts = sample(attempts, { of: 'causes and attempts', first: 1 }, ({ name }) => name)
    for (const attempt of sampledAttempts) {
      it(`${attempt.problem ? 'refuses' : 'accepts'} the attempt to ${attempt.name}`, async () => {
        worker.postMessage([id, attempt])
        expect(await once(worker, 'message')).toEqual([[]])
      })
    }
  })
}
