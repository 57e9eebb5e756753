/**
 * Generates the description of all kinds from a checkout of kubernetes/kubernetes:
 *
 *     node --import ./kit/loading/register.mjs authoring/kinds/generate.ts FOLDER v1.37.0
 *
 * It writes `go-types.ts`, and from that `added-types.ts`. It takes only the structure of the types, and none of their comments.
 */
import { writeFileSync } from 'node:fs'
import { describeTypes } from './describe-types.ts'

const [repository, version] = process.argv.slice(2)
if (!repository || !version) throw new Error("Name the folder of upstream's repository, and its version.")

function write(file: string, text: string): void {
  writeFileSync(new URL(import.meta.resolve(`#kit/api/schemas/${file}`)), text)
}

function table<T>(declaration: string, rows: ReadonlyMap<string, T>, textOf: (value: T) => string): string {
  const lines = [...rows.keys()].sort().map((name) => `  '${name}': ${textOf(rows.get(name)!)},\n`)
  return `export const ${declaration} = {\n${lines.join('')}}\n`
}

const { packages, structs, enums } = describeTypes(repository)

// All lists of objects have the same two fields, which go-structs.ts knows.
for (const [name, line] of structs) {
  const item = name.replace(/List$/, '')
  if (line === `* kind; metadata 1 meta/v1.ListMeta; items 2 []${item}! required`) structs.set(name, 'list')
}

const header = `/**
 * The structure of each kind: upstream's Go packages, then its structs with a line each, and then the types that take
 * only certain words. go-structs.ts says how a line is read.
 *
 * Generated from Kubernetes ${version} by authoring/kinds/generate.ts. Do not edit.
 */
`
const tables = [
  table(
    'goPackages: Readonly<Record<string, { readonly group: string; readonly schemas: string }>>',
    packages,
    ({ group, schemas }) => `{ group: '${group}', schemas: '${schemas}' }`,
  ),
  table('goStructs: Readonly<Record<string, string>>', structs, (line) => `'${line}'`),
  table('goEnums: Readonly<Record<string, readonly string[]>>', enums, (words) => `['${words.join("', '")}']`),
]
write('go-types.ts', header + tables.join('\n'))

// This module reads the file that was just written.
const { declareAdditions } = await import('./declare-additions.ts')
write('added-types.ts', declareAdditions())
console.log(`${packages.size} packages, ${structs.size} structs, ${enums.size} enums`)
