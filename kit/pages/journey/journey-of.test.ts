import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { clusterDirectory } from '#cluster/data/cluster-directory.ts'
import { recordTypedStart } from '#cluster/processes/start-command.ts'
import { journeyOf, whyNoJourneys } from './journey-of.ts'

it('advises --trace after a start without it, although an earlier start has left traces', () => {
  const home = mkdtempSync(join(tmpdir(), 'journey-'))
  onTestFinished(() => rmSync(home, { recursive: true, force: true }))
  const directory = clusterDirectory('default', home)
  mkdirSync(directory.traces, { recursive: true })
  recordTypedStart(directory, { flags: ['--trace'], hasSudo: false })
  expect(whyNoJourneys(directory)).toBeUndefined()
  recordTypedStart(directory, { flags: [], hasSudo: false })
  expect(whyNoJourneys(directory)).toContain('"npm start -- --trace"')
  expect(() => journeyOf(directory, 'default', 'fresh')).toThrow('"npm start -- --trace"')
})
