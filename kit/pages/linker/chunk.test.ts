import { expect, it, onTestFinished, vi } from 'vitest'
import { parseChunk, unpackText } from './chunk.ts'
import { packChunk } from './collect-modules.ts'

it('leaves no work with streams to a Worker, because Chromium can crash when such a Worker is ended', async () => {
  const texts = new Map([['kit/marks.ts', "exports.passed = '✔'"]])
  const json = await unpackText(packChunk('marks', texts).split("'").at(-2)!)

  onTestFinished(() => void vi.unstubAllGlobals())
  for (const name of ['DecompressionStream', 'TransformStream', 'ReadableStream']) vi.stubGlobal(name, undefined)
  expect(parseChunk(json)).toEqual(texts)
})
