/** Finds the imports that a learner must add to paste a solution. It runs in a Worker, because only that has a parser. */
import { printImports } from '#course/stubs/import-text.ts'
import { missingImports } from '#course/stubs/missing-imports.ts'
import type { Binding } from '#loading/module-links.ts'

export interface FileToPasteInto {
  readonly text: string
  /** The imports of all pasted passages. Several of them may need the same one. */
  readonly needed: readonly Binding[]
}

export interface ImportsToAdd {
  /** Empty if no import is missing. */
  readonly code: string
  readonly importedAsType: readonly string[]
}

export function run({ text, needed }: FileToPasteInto): ImportsToAdd {
  const byName = new Map(needed.map((binding) => [binding.local, binding]))
  const { bindings, importedAsType } = missingImports([...byName.values()], text)
  return { code: printImports(bindings, '', undefined), importedAsType }
}
