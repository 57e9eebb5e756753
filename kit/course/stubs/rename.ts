/** Adds a suffix to some names of a file: where they are declared or imported, and wherever they are used. */
import MagicString from 'magic-string'
import { parseSync } from 'oxc-parser'
import type { Span } from './declarations.ts'

type Name = Span & { readonly name: string }

export function rename(source: string, names: ReadonlySet<string>, suffix: string): string {
  const output = new MagicString(source)
  const visit = (node: unknown): void => {
    if (node === null || typeof node !== 'object') return
    const { type, name, start, computed, shorthand, key, property, ...children } = node as Record<string, unknown>
    if (type === 'ImportSpecifier') {
      const { imported, local } = node as { imported: Name; local: Name }
      if (names.has(local.name))
        output.appendLeft(local.end, imported.start === local.start ? ` as ${local.name}${suffix}` : suffix)
      return
    }
    // The node of a name includes its type annotation.
    if (type === 'Identifier' && names.has(String(name))) output.appendLeft(Number(start) + String(name).length, suffix)
    // The name of a field stays: `{ isReady }` becomes `{ isReady: isReady2 }`.
    const field = key as Name | undefined
    if (shorthand && field && names.has(field.name)) output.appendLeft(field.start, `${field.name}: `)
    for (const child of [...Object.values(children), ...(computed ? [key, property] : [])]) visit(child)
  }
  visit(parseSync('file.ts', source, { sourceType: 'module', lang: 'ts' }).program.body)
  return output.toString()
}
