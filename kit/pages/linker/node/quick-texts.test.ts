import { createRequire } from 'node:module'
import { expect, it } from 'vitest'
import { useQuickTexts } from './quick-texts.ts'

// With the slash, this is the package and not Node's own module.
const { Buffer: InPage } = createRequire(import.meta.url)('buffer/') as { Buffer: typeof Buffer }
useQuickTexts(InPage)

const ENCODINGS = [undefined, 'utf8', 'latin1', 'hex', 'base64'] as const
const EVERY_BYTE = Uint8Array.from({ length: 256 }, (_, byte) => byte)
const MANY_BYTES = Uint8Array.from({ length: 300_001 }, (_, at) => at % 251)

it.each([undefined, 'utf8', 'latin1'] as const)('turns strings into the same bytes as Node (%s)', (encoding) => {
  for (const text of ['', 'pod', 'Größe ✔ 🧦', 'half \ud83e']) {
    const bytes = InPage.from(text, encoding)
    expect(bytes).toBeInstanceOf(InPage)
    expect([...bytes]).toEqual([...Buffer.from(text, encoding)])
  }
})

it.each(ENCODINGS)('turns bytes into the same string as Node (%s)', (encoding) => {
  for (const bytes of [new Uint8Array(), Buffer.from('\ufeffGröße'), EVERY_BYTE, MANY_BYTES]) {
    expect(InPage.from(bytes).toString(encoding)).toBe(Buffer.from(bytes).toString(encoding))
  }
})

it('converts only the bytes that were chosen', () => {
  const view = InPage.from(EVERY_BYTE.buffer, 65, 3)
  expect([view.toString(), view.toString('latin1'), view.toString('utf8', 1, 2)]).toEqual(['ABC', 'ABC', 'B'])
  expect(InPage.from('4142', 'hex').toString()).toBe('AB')
})
