/**
 * What somebody has done to a simulated cluster: their moves.
 * Only *changes* count as work. A move that waits or reads is not one, so two idle tabs have done the same.
 */
import type { Move } from '#simulation/moves.ts'
import type { Texts } from '../course-data/lab-data.ts'

export interface ClusterWork {
  readonly moves: readonly Move[]
  /** Only the clusters of release 2.0 and before have the files of their terminal. */
  readonly terminalFiles?: Texts | undefined
}

const VERBS: Readonly<Record<string, string>> = { POST: 'create', PUT: 'replace', PATCH: 'change', DELETE: 'delete' }

export function changesIn(moves: readonly Move[]): Move[] {
  return moves.filter((move) => move.type !== 'wait' && !(move.type === 'request' && move.method === 'GET'))
}

/** Whether the later work begins with all changes of the earlier one, and has its files. */
export function continues(later: ClusterWork, earlier: ClusterWork): boolean {
  const changes = changesIn(earlier.moves)
  const hasChanges = JSON.stringify(changesIn(later.moves).slice(0, changes.length)) === JSON.stringify(changes)
  const files = Object.entries(earlier.terminalFiles ?? {})
  return hasChanges && files.every(([path, text]) => later.terminalFiles?.[path] === text)
}

export function isSameWork(a: ClusterWork, b: ClusterWork): boolean {
  return continues(a, b) && continues(b, a)
}

export function hasWork(work: ClusterWork): boolean {
  return !continues({ moves: [] }, work)
}

/** Returns a line for each file, and then for each change, such as "create deployments/mine". */
export function describeWork({ moves, terminalFiles = {} }: ClusterWork): string[] {
  return [...Object.keys(terminalFiles).map((path) => `write ${path}`), ...changesIn(moves).map(describeMove)]
}

/** Returns undefined if the text is damaged. The cluster checks each move when it plays it. */
export function parseClusterWork(text: string): ClusterWork | undefined {
  try {
    const work = JSON.parse(text)
    return areMoves(work.moves) && areTexts(work.terminalFiles ?? {}) ? work : undefined
  } catch {
    return undefined
  }
}

export function areMoves(moves: unknown): boolean {
  return Array.isArray(moves) && moves.every((move) => isObject(move) && typeof move.type === 'string')
}

export function areTexts(texts: unknown): texts is Texts {
  return isObject(texts) && Object.values(texts).every((text) => typeof text === 'string')
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function describeMove(move: Move): string {
  if (move.type !== 'request') {
    const target = 'node' in move ? move.node : 'component' in move ? move.component : 'pod' in move ? move.pod : ''
    return `${move.type} ${target}`.trim()
  }
  const resource = String(move.path).replace(/^\/(api|apis\/[^/]+)\/[^/]+\/(namespaces\/[^/]+\/)?/, '')
  const name = move.method === 'POST' && (move.body as { metadata?: { name?: string } } | undefined)?.metadata?.name
  return `${VERBS[move.method] ?? move.method} ${resource}${name ? `/${name}` : ''}`
}
