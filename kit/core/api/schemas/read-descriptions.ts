/**
 * Reads upstream's descriptions of types and fields from the npm package `kubernetes-types`, which has Kubernetes 1.30.
 *
 * Its declaration files are generated, all in the same form, so two regular expressions do, forty times as quick as a
 * TypeScript parser.
 */
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'

export interface Descriptions {
  readonly description: string
  /** By the name of the field. */
  readonly fields: Readonly<Record<string, string>>
}

const COMMENT = String.raw`(?:\/\*\*((?:(?!\*\/)[^])*)\*\/\s*)?`
const DECLARATION = new RegExp(String.raw`${COMMENT}export (?:interface (\w+) \{\n([^]*?)^\}|type (\w+) = .+;)`, 'gm')
const FIELD = new RegExp(String.raw`${COMMENT}(?:readonly )?"?([\w$-]+)"?\??: (?:\{[^}]*\}|[^;]+);`, 'g')

/**
 * The types that a file of the package declares, by their names. There are none if the package lacks the file.
 *
 * @param module "apps/v1"
 */
export function readDescriptions(module: string): Map<string, Descriptions> {
  const folder = dirname(createRequire(import.meta.url).resolve('kubernetes-types/package.json'))
  const path = join(folder, `${module}.d.ts`)
  const text = existsSync(path) ? readFileSync(path, 'utf8') : ''
  return new Map(
    text.matchAll(DECLARATION).map(([, comment, name, body = '', alias = '']) => {
      const fields = body.matchAll(FIELD).map(([, ofField, field]) => [field, plainText(ofField)])
      return [name ?? alias, { description: plainText(comment), fields: Object.fromEntries(fields) }]
    }),
  )
}

/** A comment without its asterisks. */
function plainText(comment = ''): string {
  return comment
    .replace(/^[ \t]*\* ?/gm, '')
    .replace(/[ \t]+$/gm, '')
    .trim()
}
