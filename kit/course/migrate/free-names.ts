/**
 * A chore brings our code into a learner's file, with the helpers and imports that it needs. The learner may have a
 * helper of the same name that does something else. Ours then gets another name: `isReady2`.
 */
import { unwrittenParts } from '#loading/stand-ins.ts'
import { bindingsOf } from '../stubs/import-text.ts'
import { rename } from '../stubs/rename.ts'
import { exportsOf } from './homes.ts'
import { type ParsedSource, readParts } from './parts.ts'

/**
 * Returns the new stub, with other names where they would collide with the learner's.
 *
 * @param released the stub that the learner began with
 */
export function withFreeNames(stub: string, mine: ParsedSource, released: string): string {
  const toWrite = unwrittenParts(stub).map(({ symbol }) => symbol)
  if (unwrittenParts(mine.source).every(({ symbol }) => toWrite.includes(symbol))) return stub

  const own = meaningsOf(mine.source)
  const old = meaningsOf(released)
  const collides = (name: string, meaning: string) => own.has(name) && own.get(name) !== meaning && !old.has(name)
  const exported = exportsOf(stub).map(({ name }) => name)
  const names = [...meaningsOf(stub)].filter(([name, meaning]) => collides(name, meaning) && !exported.includes(name))
  // Without the released stub, nothing tells the learner's helpers from ours.
  return released === '' ? stub : rename(stub, new Set(names.map(([name]) => name)), '2')
}

/** What each name at the top level of a file stands for. */
function meaningsOf(source: string): Map<string, string> {
  const declared = readParts(source)?.parts.filter(({ isImport }) => !isImport) ?? []
  return new Map([
    ...bindingsOf(source).map(({ local, name }) => [local, `import ${name}`] as const),
    ...declared.map(({ key, meaning }) => [key, meaning] as const),
  ])
}
