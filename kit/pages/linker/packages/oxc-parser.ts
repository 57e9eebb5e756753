/**
 * Stands in for oxc-parser in a page, as far as `kit/course/migrate` and the trials of parts use it.
 *
 * oxc is native code, and its WebAssembly build needs shared memory, which a page from a disk or from GitHub Pages does
 * not get. Babel's parser is JavaScript and gives the same kind of tree (ESTree). This file adds oxc's lists of imports
 * and exports.
 */
import { parse } from '@babel/parser'

interface Node {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly [field: string]: unknown
}

export function parseSync(_path: string, source: string) {
  const { body, comments, errors } = parseModule(source)
  const nodes = descendants(body)
  // Babel notes quotes, brackets and trailing commas here, and they are only format.
  for (const node of nodes) Reflect.deleteProperty(node, 'extra')
  const module = {
    staticImports: body.filter(({ type }) => type === 'ImportDeclaration').map(staticImport),
    staticExports: body
      .filter(({ type }) => type.startsWith('Export'))
      .map((node) => ({ entries: exportEntries(node) })),
    dynamicImports: nodes
      .filter(({ type }) => type === 'ImportExpression')
      .map(({ source }) => ({ moduleRequest: source })),
  }
  return { program: { body }, comments, errors, module }
}

function parseModule(source: string) {
  try {
    const { program, comments } = parse(source, {
      sourceType: 'module',
      plugins: [['estree', { classFeatures: true }], 'typescript'],
      attachComment: false,
      createImportExpressions: true,
      allowUndeclaredExports: true,
    })
    return { body: program.body as unknown as Node[], comments: comments ?? [], errors: [] }
  } catch (error) {
    return { body: [], comments: [], errors: [error] }
  }
}

function descendants(body: readonly Node[]): Node[] {
  const nodes = [...body]
  // The list grows while it is read.
  for (const node of nodes) {
    for (const child of Object.values(node).flat()) if ((child as Node | null)?.type) nodes.push(child as Node)
  }
  return nodes
}

function staticImport({ start, end, source, specifiers, importKind }: Node) {
  const entries = (specifiers as Node[]).map((each) => ({
    importName: each.imported
      ? { kind: 'Name', name: nameOf(each.imported) }
      : { kind: each.type === 'ImportDefaultSpecifier' ? 'Default' : 'NamespaceObject', name: null },
    localName: { value: nameOf(each.local) },
    isType: importKind === 'type' || each.importKind === 'type',
  }))
  return { start, end, moduleRequest: source, entries }
}

function exportEntries(node: Node) {
  const entry = (name: string | null, imported: string | null, isType = node.exportKind === 'type') => ({
    exportName: { kind: name === 'default' ? 'Default' : 'Name', name },
    importName: { name: imported },
    moduleRequest: node.source ?? null,
    isType,
  })
  if (node.type === 'ExportDefaultDeclaration') return [entry('default', null)]
  if (node.type === 'ExportAllDeclaration') return [entry(node.exported ? nameOf(node.exported) : null, null)]
  if (node.declaration) return declaredNames(node.declaration as Node).map((name) => entry(name, null))
  return (node.specifiers as Node[]).map(({ exported, local, exportKind }) =>
    entry(nameOf(exported), nameOf(local), node.exportKind === 'type' || exportKind === 'type'),
  )
}

/** Of a declaration, or of a pattern in one: `const { a, b: [c] } = …` declares `a` and `c`. */
function declaredNames(node: Node | null): string[] {
  if (!node) return []
  if (node.type === 'Identifier') return [nameOf(node)]
  const inner =
    node.declarations ?? node.properties ?? node.elements ?? node.id ?? node.value ?? node.left ?? node.argument
  return [inner as Node | Node[]].flat().flatMap(declaredNames)
}

/** Of an identifier, or of a string in its place. */
function nameOf(node: unknown): string {
  return String((node as Node).name ?? (node as Node).value)
}
