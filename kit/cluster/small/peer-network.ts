/**
 * The network between the members of the small etcd. A message to a member that does not run is lost, which Raft
 * expects.
 */
import type { Message } from '#etcd/given/raft/messages.ts'
import type { Network } from '#etcd/given/small/member.ts'
import { dialer, listen, type TlsFiles } from './json-socket.ts'

/** @param peerUrls of all members, by name */
export async function openPeerNetwork(
  ownUrl: string,
  peerUrls: ReadonlyMap<string, string>,
  tls: TlsFiles,
): Promise<Network> {
  const listeners: ((message: Message) => void)[] = []
  await listen<never, Message>(ownUrl, tls, (socket) =>
    socket.onValue((message) => {
      for (const listener of listeners) listener(message)
    }),
  )
  const peers = new Map([...peerUrls].map(([name, url]) => [name, dialer<Message, never>(url, tls)]))
  return {
    send: (message) =>
      void peers
        .get(message.to)?.()
        .then((socket) => socket.send(message))
        .catch(() => {}),
    onMessage: (listener) => void listeners.push(listener),
  }
}
