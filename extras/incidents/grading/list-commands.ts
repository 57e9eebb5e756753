/**
 * What a player has done, in the words of kubectl. It is read from the moves that were replayed, so a hand-in cannot
 * claim other commands.
 */
import { parseRequestInfo } from '#apiserver/request-info.ts'
import type { Move, Request } from '#simulation/moves.ts'

const MAX_LINES = 500
const MAX_LINE = 300

/** A line for each move, with its time. Equal lines that follow each other are one. The moves may be any JSON. */
export function listCommands(moves: readonly Move[]): string[] {
  const lines: string[] = []
  let [seconds, last] = [0, '']
  for (const move of moves) {
    if (move?.type === 'wait') seconds += Number(move.ms) / 1000 || 0
    else {
      const text = describe(move).slice(0, MAX_LINE)
      const time = `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`
      if (text && text !== last) lines.push(`${time.padStart(6)}  ${text}`)
      last = text || last
    }
  }
  return lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES), `… and ${lines.length - MAX_LINES} more`] : lines
}

function describe(move: Move): string {
  try {
    if (move.type === 'request') return describeRequest(move)
    return Object.values(move).join(' ')
  } catch {
    return '(no valid move)'
  }
}

function describeRequest({ method, path, body, query }: Request): string {
  const { isResourceRequest, verb, resource, name, subresource, namespace } = parseRequestInfo({
    method,
    path: path.split('?')[0]!,
    query: {},
  })
  if (!isResourceRequest) return ''
  const object = [resource, name].filter(Boolean).join('/')
  const selector = query?.labelSelector && `-l ${query.labelSelector}`
  const action =
    subresource === 'log'
      ? ['logs', object]
      : subresource === 'exec'
        ? ['exec', object]
        : [verb === 'list' ? 'get' : verb, object, subresource]
  return [...action, namespace && `-n ${namespace}`, selector, body !== undefined && JSON.stringify(body)]
    .filter(Boolean)
    .join(' ')
}
