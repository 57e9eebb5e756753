/**
 * How a link names a place in the code: `#open=labs/01-etcd-raft/given/raft/state.ts:send`, or with the number of a
 * line.
 */

export interface SourcePlace {
  /** From the repository's root. */
  readonly path: string
  /** A line from 1, or a symbol such as `Raft.step`. A symbol stays right while its file is edited. */
  readonly at?: number | string | undefined
}

/** Where pages keep the types of JavaScript itself. */
export const LIB_FOLDER = 'node_modules/typescript/lib'

export function sourceAddress({ path, at }: SourcePlace): string {
  return `#open=${path}${at === undefined ? '' : `:${at}`}`
}

export function parseSourceAddress(hash: string): SourcePlace | undefined {
  const [, path, line, symbol] = /^#open=([\w@./-]+)(?::(?:(\d+)|([\w.#]+)))?$/.exec(hash) ?? []
  if (path === undefined) return undefined
  return { path, at: line ? Number(line) : symbol }
}

/** The script of the site that has the text of this file. */
export function sourceChunkOf(path: string): string {
  if (path.startsWith('node_modules/')) return 'package-types'
  if (/^kit\/(cluster|simulation)\//.test(path)) return 'cluster-sources'
  const lab = /^labs\/0?(\d+)-/.exec(path)?.[1]
  return lab ? `lab-${lab}-sources` : 'kit-sources'
}

const DECLARATION = /^(export )?(?:declare |abstract |async )*(?:function\*?|class|const|let|interface|type) (\w+)/gm

export function declarationsIn(text: string): { name: string; isExported: boolean; offset: number }[] {
  return [...text.matchAll(DECLARATION)].map((match) => ({
    name: match[2]!,
    isExported: match[1] !== undefined,
    offset: match.index,
  }))
}

/** The line that declares `symbol`, from 1. For a member that is not found, it is the line of its owner. */
export function lineOfSymbol(text: string, symbol: string): number {
  const [name, member] = symbol.split('.')
  const start = declarationsIn(text).find((each) => each.name === name)?.offset ?? 0
  const memberPattern = new RegExp(`^ +(?:(?:readonly|static|async|get) )*${member}\\b`, 'm')
  const inside = member === undefined ? 0 : Math.max(0, text.slice(start).search(memberPattern))
  return lineAt(text, start + inside)
}

export function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length
}
