import { describe, expect, it } from 'vitest'
import { decodeText } from './decode-text.ts'
import { fromEditable, toEditable } from './editable-text.ts'
import { decodeValidText } from './valid-text.ts'

const TEXT = 'id,name\r\n1,Šárka O’Neil\r\n2,山田 𠮷子\r\n'
const utf16 = () => Buffer.from(`\ufeff${TEXT}`, 'utf16le')
const withName = (hex: string) => Buffer.concat([Buffer.from('id,name\r\n1,Jürg\r\n2,'), Buffer.from(hex, 'hex')])

describe.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16, little-endian', utf16()],
  ['UTF-16, big-endian', utf16().swap16()],
])('%s', (_, bytes) => {
  it('is read by each function', () => {
    expect([decodeText(bytes), decodeValidText(bytes, 'class.csv'), toEditable(bytes)]).toEqual([TEXT, TEXT, TEXT])
  })
})

describe.each([
  ['Windows-1252', withName('8ae1726b61')],
  ['Windows-1251', withName('c0edede0')],
  ['Shift-JIS', withName('8e529363')],
  ['a character that is cut off', withName('e5b1')],
  ['an encoded surrogate', withName('edb280')],
])('a line in %s', (_, bytes) => {
  it('does not change how the other lines are read', () => {
    expect(decodeText(bytes)).toMatch(/^id,name\r\n1,Jürg\r\n2,\ufffd/)
  })

  it('is refused where each letter counts', () => {
    expect(() => decodeValidText(bytes, 'class.csv', 'Save it again.')).toThrow(
      'class.csv has an unknown encoding: line 3 is not UTF-8 text. Save it again.',
    )
  })

  it('keeps its bytes when the file is edited', () => {
    const edited = fromEditable(`𠂀 ${toEditable(bytes)}`)
    expect(edited).toEqual(Buffer.concat([Buffer.from('𠂀 '), bytes]))
  })
})

it.each([
  ['UTF-16 without a mark', Buffer.from('id,name', 'utf16le')],
  ['UTF-16 that is cut off', utf16().subarray(0, 7)],
  ['UTF-32', Buffer.from('fffe00006900000064000000', 'hex')],
])('refuses %s where each letter counts', (_, bytes) => {
  expect(() => decodeValidText(bytes, 'class.csv')).toThrow('line 1 is not UTF-8 text')
})

it('accepts a replacement character that is written in valid UTF-8', () => {
  expect(decodeValidText(Buffer.from('J\ufffdrg'), 'class.csv')).toBe('J\ufffdrg')
})
