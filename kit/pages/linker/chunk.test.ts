import { expect, it, onTestFinished, vi } from 'vitest'
import { unpackChunk } from './chunk.ts'
import { packChunk } from './collect-modules.ts'

it('unpacks modules without streams, which can crash Chromium when their Worker is ended', () => {
  onTestFinished(() => void vi.unstubAllGlobals())
  for (const name of ['DecompressionStream', 'TransformStream', 'ReadableStream']) vi.stubGlobal(name, undefined)
  const texts = new Map([['kit/marks.ts', "exports.passed = '✔'"]])
  const packed = packChunk('marks', texts).split("'").at(-2)!

  expect(unpackChunk(packed)).toEqual(texts)
})
