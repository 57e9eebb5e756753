/**
 * The programs of a simulated container. Its connections walk through the cluster's names, policies and proxy rules.
 */
import { CLUSTER_DNS_IP } from '#cluster/network/cluster-services.ts'
import type { Pod } from '#kit/api/objects.ts'
import { type Connect, connectBy, httpClients } from './http-clients.ts'
import { fail, type Program, type Programs } from './program.ts'
import { Shell } from './shell/shell.ts'
import { TOOLS } from './shell/tools.ts'

export interface PodProgramOptions {
  /** Whether the cluster itself runs the programs, so that their requests must replay. Default: they only look. */
  readonly isPartOfRun?: boolean
  /** More programs, by name. */
  readonly added?: Readonly<Record<string, Program>>
}

export function podPrograms(pod: Pod, { isPartOfRun, added }: PodProgramOptions = {}): Programs {
  const from = { namespace: pod.metadata?.namespace ?? '', pod: pod.metadata?.name ?? '' }

  const connect: Connect = (io, address, seconds) => {
    const host = /^(localhost|127\.0\.0\.1)$/.test(address.host) ? pod.status!.podIP! : address.host
    const request = isPartOfRun ? io.cluster.send : io.cluster.fetch
    return connectBy((url) => request(from, url), io, { ...address, host }, seconds)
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
      ...httpClients(connect),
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
