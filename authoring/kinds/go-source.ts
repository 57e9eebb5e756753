/**
 * Reads the type declarations of a package of upstream's API from its Go source.
 *
 * These files are formatted by gofmt and use few of Go's forms, so they are read line by line. A line in a struct that
 * has another form is an error, because a field that is skipped would be missing from the API without any sign.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

export interface SourceField {
  readonly comment: string
  /** Undefined for an embedded struct. */
  readonly name: string | undefined
  /** As written: "*int32", "[]corev1.Container" */
  readonly type: string
  readonly tags: string
}

export interface SourceType {
  readonly comment: string
  /** The import paths of the type's file, by the names that the file gives them. */
  readonly imports: ReadonlyMap<string, string>
  /** Only a struct has fields. */
  readonly fields?: readonly SourceField[]
  /** What any other type is made of: "string" for `type Protocol string`. */
  readonly underlying?: string
  /** The constants of this type. */
  readonly words: string[]
}

/** `ProtocolTCP Protocol = "TCP"` and `PathTypeExact = PathType("Exact")`. */
const CONSTANTS = [/^(?:const |\t)\w+ +(\w+) *= "([^"]*)"/gm, /^(?:const |\t)\w+ += (\w+)\("([^"]*)"\)/gm]

/** @param importPath "k8s.io/api/core/v1" */
export function readPackage(repository: string, importPath: string): Map<string, SourceType> {
  const folder = join(repository, 'staging/src', importPath)
  const files = readdirSync(folder).filter((name) => /^(types|types_jsonschema|group_version|watch)\.go$/.test(name))
  const texts = files.map((name) => readFileSync(join(folder, name), 'utf8'))
  const types = new Map(texts.flatMap((text) => readTypes(text, importPath)))
  for (const form of CONSTANTS) {
    for (const [, type = '', word = ''] of texts.join('').matchAll(form)) types.get(type)?.words.push(word)
  }
  return types
}

/** The name of the API group, which the package states for itself. */
export function readGroup(repository: string, importPath: string): string {
  const text = readFileSync(join(repository, 'staging/src', importPath, 'register.go'), 'utf8')
  const [, group] = /^const GroupName = "(.*)"$/m.exec(text) ?? []
  if (group === undefined) throw new Error(`${importPath}/register.go names no group`)
  return group
}

const DECLARATION = /((?:^\/\/.*\n|^\n)*)^type (\w+) (?:struct \{\n((?:^(?!\}).*\n)*)|(.*))/gm
const BLOCK_COMMENT = /^\s*\/\*.*?\*\//gms

function readTypes(text: string, importPath: string): [string, SourceType][] {
  const imports = new Map(
    [...text.matchAll(/^(?:import |\t)(?:(\w+) )?"(.*\/(\w+))"$/gm)].map(([, alias, path = '', last = '']) => [
      alias ?? last,
      path,
    ]),
  )
  return [...text.matchAll(DECLARATION)].map(([, comment = '', name = '', body, underlying = '']) => {
    const isStruct = body !== undefined || underlying === 'struct{}'
    const structure = isStruct ? { fields: readFields(body ?? '', `${importPath}.${name}`) } : { underlying }
    return [name, { comment, imports, words: [], ...structure }]
  })
}

function readFields(body: string, struct: string): SourceField[] {
  const fields: SourceField[] = []
  let comment = ''
  const lines = body.replaceAll(BLOCK_COMMENT, '').split('\n')
  for (const line of lines.map((each) => each.trim())) {
    if (line === '') {
      comment = ''
    } else if (line.startsWith('//')) {
      comment += `${line}\n`
    } else {
      const [, name, type, tags = ''] = /^(?:(\w+)\s+)?([\w.[\]*{}]+)(?:\s+`(.*)`)?(?:\s*\/\/.*)?$/.exec(line) ?? []
      if (!type) throw new Error(`${struct} has a field of an unknown form: ${line}`)
      fields.push({ comment, name, type, tags })
      comment = ''
    }
  }
  return fields
}
