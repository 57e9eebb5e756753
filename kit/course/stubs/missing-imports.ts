/** A stub lacks the imports that only the solution's bodies use. Whoever pastes such a body needs them. */
import { parseSync } from 'oxc-parser'
import { collectNames } from './generate-stub.ts'
import { type Binding, bindingsOf } from './import-text.ts'

export interface MissingImports {
  readonly bindings: readonly Binding[]
  /** Those of their names that the learner's file imports with `type`, and must no longer import in that way. */
  readonly importedAsType: readonly string[]
}

/** @param passages the text of some declarations of the solution's file */
export function missingImports(passages: readonly string[], solution: string, own: string): MissingImports {
  const used = new Set(passages.flatMap((passage) => [...namesIn(passage)]))
  const present = new Map(bindingsOf(own).map((binding) => [binding.local, binding]))
  const bindings = bindingsOf(solution).filter(({ local, isType }) => {
    const imported = present.get(local)
    return used.has(local) && (!imported || (imported.isType && !isType))
  })
  return { bindings, importedAsType: bindings.map(({ local }) => local).filter((name) => present.has(name)) }
}

/** The passage is a statement, a member of a class, or a property of an object. */
function namesIn(passage: string): Set<string> {
  const names = new Set<string>()
  for (const text of [passage, `class _ {\n${passage}\n}`, `({\n${passage}\n})`]) {
    const { program, errors } = parseSync('passage.ts', text, { sourceType: 'module', lang: 'ts' })
    if (errors.length === 0) collectNames(program.body, names)
  }
  return names
}
