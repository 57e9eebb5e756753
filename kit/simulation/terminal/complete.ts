/**
 * What the Tab key offers: programs, flags, types, the names of objects, and files. It reads what is stored, and sends
 * no request.
 */
import { resources } from '#kit/api/resources.ts'
import { flagsOf } from './args.ts'
import { defaultNamespace } from './kubectl/kubectl.ts'
import { findResource, servedResources } from './kubectl/types.ts'
import { findProgram, type Io, listed, nextWords, type Programs, withoutAlias } from './program.ts'

export interface Completion {
  /** Each candidate replaces the line from here on. */
  readonly from: number
  readonly candidates: readonly string[]
}

type Sources = Pick<Io, 'cluster' | 'files' | 'variables'>

const FORMATS = ['wide', 'yaml', 'json', 'name', 'jsonpath=', 'custom-columns=']

export function complete(line: string, programs: Programs, sources: Sources): Completion {
  const words = line
    .split(/[|;&(\n]/)
    .at(-1)!
    .trimStart()
    .split(/\s+/)
  const last = words.pop()!
  const [flag] = /^--[\w-]+(?==)/.exec(last) ?? []
  const begun = flag ? last.slice(flag.length + 1) : last
  let all: readonly string[] = []
  try {
    all = candidatesAfter(withoutAlias(flag ? [...words, flag] : words), begun, programs, sources)
  } catch {
    // Nothing can follow an unknown program, flag or type.
  }
  return {
    from: line.length - begun.length,
    candidates: [...new Set(all)].filter((each) => each.startsWith(begun)).sort(),
  }
}

function candidatesAfter(
  words: readonly string[],
  begun: string,
  programs: Programs,
  sources: Sources,
): readonly string[] {
  const { cluster, files, variables } = sources
  const previous = words.at(-1) ?? ''
  if (/^(-n|--namespace)$/.test(previous))
    return cluster.list(resources.namespaces).map(({ metadata }) => metadata.name)
  if (/^(-o|--output)$/.test(previous)) return FORMATS
  const next = nextWords(listed(programs), words.join(' ').replace(/ (-n |--namespace[ =])\S+/, ''))
  if (next.length > 0 && (!begun.startsWith('-') || next.includes('--'))) return next
  const isFile =
    words[0] === 'kubectl' ? /^(-f|--filename)$/.test(previous) && !words.includes('logs') : words[0] !== 'npm'
  if (isFile && !begun.startsWith('-')) return [...files.keys()]

  const unchecked: Programs = new Map([...programs].map(([name, program]) => [name, { ...program, check() {} }]))
  const { program, args } = findProgram(unchecked, words)
  if (begun.startsWith('-')) return flagsOf(program.flags ?? '').map(({ spellings }) => spellings.at(-1)!)
  const namespace = args.get('namespace') ?? defaultNamespace(variables)
  const namesOf = (type: string) => {
    const resource = findResource(cluster, type)
    return cluster.list(resource, resource.namespaced ? namespace : undefined).map(({ metadata }) => metadata.name)
  }
  const [type = '', name] = begun.split('/')
  if (name !== undefined) return namesOf(type).map((each) => `${type}/${each}`)
  const [subject] = /[A-Z]+/.exec(program.usage ?? '') ?? []
  if (subject === 'COMPONENT') return cluster.components.map((component) => component.name)
  if (subject === 'POD' || subject === 'NODE') return args.words.length === 0 ? namesOf(subject) : []
  if (subject !== 'TYPE') return []
  return args.words[0] ? namesOf(args.words[0]) : servedResources(cluster).map(({ plural }) => plural)
}
