/**
 * `kubectl exec` and `kubectl attach` over a WebSocket. Both run in the simulated terminal, as they do in the page. To
 * attach is to follow the container's log, which is what `kubectl run -i` and `kubectl debug -i` need.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { badRequest } from '#apiserver/given/errors.ts'
import type { Forwarder } from '#apiserver/given/http/answer.ts'
import type { ApiRequest, ApiResponse, RequestInfo } from '#kit/contracts/apiserver.ts'
import { acceptWebSocket } from '#kit/streams/accept-upgrade.ts'
import { WebSocketChannels } from '#kit/streams/channels.ts'
import { channelProtocol, offeredProtocols, upgradeOf } from '#kit/streams/protocols.ts'
import { channels } from '#kit/streams/remote-command.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { createTerminal } from '#simulation/terminal/terminal.ts'

const CTRL_C = 3

/** The answer that the shell hands to the forwarder. Its `command` is a line for the simulated terminal. */
export function execStream({ path, query, credentials }: ApiRequest, info: RequestInfo): ApiResponse {
  const { namespace, name, subresource } = info
  const flags = [
    `--namespace=${namespace}`,
    ...(query.container ?? []).map((container) => `--container=${container}`),
    ...(credentials.impersonate ? [`--as=${credentials.impersonate.user}`] : []),
  ]
  const operation = subresource === 'attach' ? 'attach' : 'exec'
  const words =
    operation === 'attach'
      ? ['logs', name, ...flags, '--follow']
      : ['exec', name, ...flags, '--', ...(query.command ?? [])]
  const command = [commandLine(['kubectl', ...words])]
  return {
    kind: 'stream',
    operation,
    node: { name: '', address: '', port: 0 },
    path,
    query: { ...query, command },
  }
}

/** The words, quoted for a shell where they need it. */
export function commandLine(words: readonly string[]): string {
  return words.map((word) => (/^[\w./:=,@-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`)).join(' ')
}

export function forwardExec(cluster: SimulatedCluster): Forwarder {
  const needsWebSocket = () => badRequest('on the cluster of an incident, exec and attach need kubectl 1.30 or newer')
  return {
    send: () => Promise.reject(needsWebSocket()),
    close() {},
    async connect({ request, socket, head }, stream) {
      const protocol = channelProtocol(offeredProtocols(request, 'sec-websocket-protocol'))
      if (stream.kind !== 'stream' || upgradeOf(request) !== 'websocket' || !protocol) throw needsWebSocket()
      const webSocket = await acceptWebSocket(request, socket, head, protocol.name)
      const client = new WebSocketChannels(webSocket, protocol.isBase64)
      const gone = new AbortController()
      webSocket.once('close', () => gone.abort())
      const hasTty = stream.query.tty?.[0] === 'true'
      const write = (text: string, to: 'stdout' | 'stderr') => {
        // The real kubectl says this itself.
        if (text.startsWith('command terminated with exit code')) return
        void client.send(channels[hasTty ? 'stdout' : to], Buffer.from(hasTty ? text.replaceAll('\n', '\r\n') : text))
      }
      void onInput(client, (input) => {
        // With a terminal, Ctrl-C arrives as input.
        if (input.includes(CTRL_C)) gone.abort()
        else if (stream.operation === 'attach')
          write('A simulated container reads no input. Ctrl-C leaves.\n', 'stderr')
      })
      const line = stream.query.command![0]!
      const exitCode = await createTerminal({ cluster, sleep }).run(line, { signal: gone.signal, write })
      await client.send(channels.error, Buffer.from(JSON.stringify(statusOf(exitCode))))
      client.close()
    },
  }
}

async function onInput(client: WebSocketChannels, listener: (input: Buffer) => void): Promise<void> {
  for await (const message of client.messages())
    if (message.type === 'bytes' && message.channel === channels.stdin && message.bytes.length > 0)
      listener(message.bytes)
}

function statusOf(exitCode: number): object {
  if (exitCode === 0) return { status: 'Success' }
  const details = { causes: [{ reason: 'ExitCode', message: `${exitCode}` }] }
  return { status: 'Failure', reason: 'NonZeroExitCode', message: `exit code ${exitCode}`, details }
}
