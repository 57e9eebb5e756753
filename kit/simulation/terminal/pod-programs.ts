/**
 * The programs of a simulated container. Its connections walk through the cluster's names, policies and proxy rules.
 */
import { CLUSTER_DNS_IP } from '#cluster/cluster-services.ts'
import type { Pod } from '#kit/api/objects.ts'
import { parseUrl } from '../fetch.ts'
import type { Args } from './args.ts'
import { fail, type Io, type Program, type Programs, waitUntil } from './program.ts'
import { Shell } from './shell/shell.ts'
import { TOOLS } from './shell/tools.ts'

/** For a connection that gets no answer, unless a flag says otherwise. */
const TIMEOUT_SECONDS = 10

interface Address {
  readonly host: string
  readonly port: number
  readonly path?: string
}

export interface PodProgramOptions {
  /** Whether the cluster itself runs the programs, so that their requests must replay. Default: they only look. */
  readonly isPartOfRun?: boolean
  /** More programs, by name. */
  readonly added?: Readonly<Record<string, Program>>
}

export function podPrograms(pod: Pod, { isPartOfRun, added }: PodProgramOptions = {}): Programs {
  const from = { namespace: pod.metadata?.namespace ?? '', pod: pod.metadata?.name ?? '' }

  /** Without a path, it only connects. */
  async function connect(io: Io, { host, port, path }: Address, seconds = TIMEOUT_SECONDS) {
    const target = /^(localhost|127\.0\.0\.1)$/.test(host) ? pod.status!.podIP! : host
    const request = isPartOfRun ? io.cluster.send : io.cluster.fetch
    const { connection, status, body, ms = 0 } = request(from, `http://${target}:${port}${path ?? ''}`)
    const isLate = path !== undefined && ms > seconds * 1000
    const outcome = isLate ? 'timeout' : (connection?.outcome ?? 'unknown-host')
    if (outcome === 'timeout') await waitUntil(io, () => false, seconds * 1000)
    else if (path !== undefined) await waitUntil(io, () => false, ms)
    return { outcome, status, body }
  }

  const sh: Program = {
    flags: 'c=',
    check: (args) =>
      args.has('c') || fail("A simulated container has no interactive shell. Give the command itself, or sh -c '…'."),
    run: (args, io) => new Shell(programs).run(args.required('c'), io),
  }
  const printenv: Program = {
    flags: '',
    run({ words }, { variables, out }) {
      for (const [name, value] of variables)
        if (words.length === 0 ? name !== '?' : words.includes(name))
          out(words.length === 0 ? `${name}=${value}\n` : `${value}\n`)
      return words.every((name) => variables.has(name)) ? 0 : 1
    },
  }
  const programs: Programs = new Map(
    Object.entries<Program>({
      ...TOOLS,
      ...added,
      sh,
      bash: sh,
      printenv,
      env: printenv,
      hostname: {
        flags: 'i',
        run: (args, io) => io.out(`${args.has('i') ? pod.status?.podIP : io.variables.get('HOSTNAME')}\n`),
      },
      nslookup: {
        flags: '',
        run({ words: [host = fail('Usage: nslookup NAME')] }, io) {
          const { found } = io.cluster.connect(from, host, 0)
          io.out(`Server:\t\t${CLUSTER_DNS_IP}\nAddress:\t${CLUSTER_DNS_IP}:53\n\n`)
          if (found === 'no-answer') fail(';; connection timed out; no servers could be reached')
          if (!found) fail(`** server can't find ${host}: NXDOMAIN`)
          for (const address of found.addresses) io.out(`Name:\t${found.name}\nAddress: ${address}\n`)
        },
      },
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
      nc: {
        flags: 'z v w=',
        async run(args, io) {
          const [host = '', port = fail('Usage: nc -z HOST PORT')] = args.words
          const { outcome } = await connect(io, { host, port: Number(port) }, args.integer('w'))
          if (outcome === 'unknown-host') fail(`nc: bad address '${host}'`)
          if (outcome !== 'connected')
            fail(`nc: ${host} (${host}:${port}): Connection ${outcome === 'refused' ? 'refused' : 'timed out'}`)
          if (args.has('v')) io.err(`${host} (${host}:${port}) open\n`)
        },
      },
    }),
  )
  return programs
}

function addressOf({ words: [url = ''] }: Args): Address {
  return parseUrl(url) ?? fail(`"${url}" is no address such as http://web:8080`)
}
