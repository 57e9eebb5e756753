/** `curl` and `wget`, for a simulated container and for a node of the small cluster. */
import { type Fetch, parseUrl } from '../fetch.ts'
import type { Args } from './args.ts'
import { fail, type Io, type Program, waitUntil } from './program.ts'

/** For a connection that gets no answer, unless a flag says otherwise. */
const TIMEOUT_SECONDS = 10

interface Address {
  readonly host: string
  readonly port: number
  readonly path?: string
}

export type Connect = (io: Io, address: Address, seconds?: number) => ReturnType<typeof connectBy>

/** Takes as long as the request would. Without a path, it only connects. */
export async function connectBy(
  request: (url: string) => ReturnType<Fetch>,
  io: Io,
  { host, port, path }: Address,
  seconds = TIMEOUT_SECONDS,
) {
  const { connection, status, body, ms = 0 } = request(`http://${host}:${port}${path ?? ''}`)
  const isLate = path !== undefined && ms > seconds * 1000
  const outcome = isLate ? 'timeout' : (connection?.outcome ?? 'unknown-host')
  if (outcome === 'timeout') await waitUntil(io, () => false, seconds * 1000)
  else if (path !== undefined) await waitUntil(io, () => false, ms)
  return { outcome, status, body }
}

export function httpClients(connect: Connect): Record<'curl' | 'wget', Program> {
  return {
    wget: {
      flags: 'q O= T|timeout= t|tries= spider',
      async run(args, io) {
        const { host } = addressOf(args)
        const connection = await connect(io, addressOf(args), args.integer('timeout'))
        if (connection.outcome === 'unknown-host') fail(`wget: bad address '${host}'`)
        if (connection.outcome === 'timeout') fail('wget: download timed out')
        if (connection.outcome === 'refused') fail(`wget: can't connect to remote host (${host}): Connection refused`)
        if (connection.status >= 400) fail(`wget: server returned error: HTTP/1.1 ${connection.status}`)
        if (!args.has('spider') && args.get('O') !== '/dev/null') io.out(`${connection.body}\n`)
      },
    },
    curl: {
      flags: 's|silent S|show-error f|fail L|location o|output= m|max-time= connect-timeout=',
      async run(args, io) {
        const { host, port } = addressOf(args)
        const connection = await connect(
          io,
          addressOf(args),
          args.integer('max-time') ?? args.integer('connect-timeout'),
        )
        const isRefusal = args.has('fail') && connection.status >= 400
        const isSaved = (args.get('output') ?? '-') !== '-'
        if (connection.outcome === 'connected' && !isRefusal) return isSaved ? 0 : io.out(`${connection.body}\n`)
        const [code, message] = {
          connected: [22, `The requested URL returned error: ${connection.status}`],
          'unknown-host': [6, `Could not resolve host: ${host}`],
          refused: [7, `Failed to connect to ${host} port ${port}: Connection refused`],
          timeout: [28, 'Connection timed out'],
        }[connection.outcome]
        if (!args.has('silent') || args.has('show-error')) io.err(`curl: (${code}) ${message}\n`)
        return code
      },
    },
  }
}

function addressOf({ words: [url = ''] }: Args): Address {
  return parseUrl(url) ?? fail(`"${url}" is no address such as http://web:8080`)
}
