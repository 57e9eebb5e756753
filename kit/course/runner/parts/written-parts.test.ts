import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { unwrittenParts } from '#loading/stand-ins.ts'
import { readCatalog } from '../../catalog.ts'
import { readReleasedStubs } from '../../migrate/released-stubs.ts'
import { RECORDED_STUBS } from '../../migrate/releases.ts'
import { generateStubTree } from '../../stubs/stub-tree.ts'
import { isNotBegun } from '../outcomes/outcome.ts'
import { writtenParts } from './written-parts.ts'

const TASK = { step: '3.1', symbol: 'fits', task: 'Check the room (CPU)', file: 'labs/03-scheduler/src/fits.ts' }
const THROW = `throw new NotImplemented('3.1', 'fits', '${TASK.task}', '${TASK.file}')`

const partsWith = (body: string) => writtenParts([TASK], () => `export function fits() {\n  ${body}\n}\n`)

it('takes a part without the throw for written', () => {
  expect(partsWith('return true')).toEqual([{ ...TASK, written: true }])
})

it.each([
  ['as it is', THROW],
  ['with double quotes and a semicolon', `${THROW.replaceAll("'", '"')};`],
  ['with the line ends of Windows', `${THROW.replaceAll(', ', ',\r\n')}\r`],
])('takes the stub for not begun, %s', (_, body) => {
  expect(isNotBegun(partsWith(body))).toBe(true)
})

it.each([
  ['below the code', `return true\n  ${THROW}`, 3],
  ['above the code', `${THROW}\n  return true`, 2],
  ['in a comment', `// ${THROW}\n  return true`, 2],
])('finds a throw that was left %s', (_, body, line) => {
  expect(partsWith(body)).toEqual([{ ...TASK, written: false, hasLeftoverThrow: true, line }])
})

it.each(readCatalog())('takes the present and the released stubs of lab $number for not begun', ({ name }) => {
  const released = RECORDED_STUBS.map((release) => readReleasedStubs(name, release))
  const texts = [generateStubTree(repositoryRoot, name).files, ...released].flatMap((files) => [...files.values()])
  const parts = texts.flatMap((text) => {
    const tasks = unwrittenParts(text).map((part) => ({ ...TASK, ...part }))
    return writtenParts(tasks, () => text)
  })
  expect(isNotBegun(parts)).toBe(true)
})

it('finds the throw after megabytes of calls that never end', () => {
  const unfinishedCalls = "new NotImplemented('".repeat(200_000)
  expect(partsWith(`// ${unfinishedCalls}\n  ${THROW}`)).toMatchObject([{ written: false, line: 3 }])
})

it('takes a chore for a part only while it has the throw of an older stub', () => {
  const choreWith = (body: string) => writtenParts([{ ...TASK, isChore: true }], () => `function fits() {${body}}`)
  expect(choreWith('return true')).toEqual([])
  expect(choreWith(`const begun = true; ${THROW}`)).toMatchObject([{ written: false, hasLeftoverThrow: true }])
})
