/**
 * The network between members, controlled by a test: it can stop or delay messages between two members, and close connections.
 *
 * There is a proxy in front of every member. It finds the caller's id in the first bytes: our members and the real etcd both send it there.
 * So it can control each pair of members, and each direction.
 *
 * Stopped data is not lost: it arrives later and in order, as with TCP. When a connection is closed, pending data is lost.
 */
import { createServer, type Server, type Socket, connect as tcpConnect } from 'node:net'

export interface Address {
  readonly host: string
  readonly port: number
}

export interface PeerNetwork {
  /** Starts a proxy in front of a member, and returns its address. */
  expose(name: string, target: Address): Promise<Address>
  /** Sets the name of a member, by its decimal id. */
  introduce(name: string, id: string): void
  /** Stops messages from `from` to `to`, in this direction only. */
  cut(from: string, to: string): void
  delay(from: string, to: string, delayMs: number): void
  /** Closes the connections between the two. They may connect again. */
  tear(one: string, other: string): void
  /** Removes all cuts and delays. */
  heal(): void
  close(): Promise<void>
}

interface Link {
  isCut: boolean
  delayMs: number
}

const WHOLE: Link = { isCut: false, delayMs: 0 }
/** With more stopped bytes, the sender has to wait. */
const MAX_HELD_BYTES = 4 << 20

export function createPeerNetwork(): PeerNetwork {
  const links = new Map<string, Link>()
  const names = new Map<string, string>()
  const servers: Server[] = []
  const connections = new Set<Connection>()
  let isClosed = false

  /** Called for each chunk, because the caller may become known later than its connection. */
  const linkOf = (from: string | undefined, to: string | undefined): Link =>
    links.get(`${names.get(from ?? '') ?? from} ${names.get(to ?? '') ?? to}`) ?? WHOLE
  const change = (from: string, to: string, link: Partial<Link>) => {
    links.set(`${from} ${to}`, { ...WHOLE, ...links.get(`${from} ${to}`), ...link })
    for (const connection of connections) connection.pump()
  }

  return {
    async expose(name, target) {
      // A client that has closed its side may still wait for a response.
      const server = createServer({ allowHalfOpen: true }, (caller) => {
        if (isClosed) return void caller.destroy()
        const connection = new Connection(caller, target, name, linkOf)
        connections.add(connection)
        caller.on('close', () => connections.delete(connection))
      })
      servers.push(server)
      await new Promise<void>((resolve, reject) => {
        server.once('error', reject)
        server.listen(0, '127.0.0.1', resolve)
      })
      return { host: '127.0.0.1', port: (server.address() as { port: number }).port }
    },
    introduce: (name, id) => void names.set(id, name),
    cut: (from, to) => change(from, to, { isCut: true }),
    delay: (from, to, delayMs) => change(from, to, { delayMs }),
    tear(one, other) {
      for (const connection of connections) {
        const caller = names.get(connection.caller ?? '')
        const isBetween =
          (caller === one && connection.target === other) || (caller === other && connection.target === one)
        if (isBetween) connection.destroy()
      }
    },
    heal() {
      links.clear()
      for (const connection of connections) connection.pump()
    },
    async close() {
      isClosed = true
      for (const connection of connections) connection.destroy()
      await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))))
    },
  }
}

type LinkOf = (from: string | undefined, to: string | undefined) => Link

/** A connection through the proxy. */
class Connection {
  readonly target: string
  /** The caller's id, as soon as it is known. */
  caller: string | undefined
  readonly #sockets: readonly Socket[]
  readonly #there: Direction
  readonly #back: Direction

  constructor(caller: Socket, address: Address, target: string, linkOf: LinkOf) {
    const onward = tcpConnect({ ...address, allowHalfOpen: true })
    this.target = target
    this.#sockets = [caller, onward]
    this.#there = new Direction(
      caller,
      onward,
      () => linkOf(this.caller, target),
      (bytes) => this.#identify(bytes),
    )
    this.#back = new Direction(onward, caller, () => linkOf(target, this.caller))
    for (const socket of this.#sockets) {
      socket.setNoDelay(true)
      socket.on('error', () => {})
      socket.on('close', () => this.destroy())
    }
  }

  pump(): void {
    this.#there.pump()
    this.#back.pump()
  }

  destroy(): void {
    for (const part of [this.#there, this.#back]) part.stop()
    for (const socket of this.#sockets) socket.destroy()
  }

  /** Our members send a frame with `"from":"<decimal>"`. The real etcd sends an HTTP header. */
  #identify(bytes: Buffer): void {
    if (this.caller !== undefined) return
    const text = bytes.toString('latin1', 0, 4096)
    const ours = /"from":"(\d+)"/.exec(text)
    const upstreams = /X-Server-From: ([0-9a-f]+)/i.exec(text)
    this.caller = ours?.[1] ?? (upstreams ? BigInt(`0x${upstreams[1]}`).toString() : undefined)
  }
}

/** One direction of a connection, with the bytes that are stopped or delayed. */
class Direction {
  readonly #source: Socket
  readonly #destination: Socket
  readonly #link: () => Link
  readonly #waiting: { readonly bytes: Buffer; readonly arrivedMs: number }[] = []
  #waitingBytes = 0
  #isEnding = false
  #timer: NodeJS.Timeout | undefined

  constructor(source: Socket, destination: Socket, link: () => Link, look?: (bytes: Buffer) => void) {
    this.#source = source
    this.#destination = destination
    this.#link = link
    source.on('data', (bytes: Buffer) => {
      look?.(bytes)
      this.#waiting.push({ bytes, arrivedMs: performance.now() })
      this.#waitingBytes += bytes.length
      if (this.#waitingBytes > MAX_HELD_BYTES) source.pause()
      this.pump()
    })
    source.on('end', () => {
      this.#isEnding = true
      this.pump()
    })
  }

  /** Forwards the bytes that are due, and sets a timer for the next ones. */
  pump(): void {
    clearTimeout(this.#timer)
    for (let first = this.#waiting[0]; first; first = this.#waiting[0]) {
      const { isCut, delayMs } = this.#link()
      if (isCut) return
      const leftMs = first.arrivedMs + delayMs - performance.now()
      if (leftMs > 0) {
        this.#timer = setTimeout(() => this.pump(), Math.ceil(leftMs))
        return
      }
      this.#waiting.shift()
      this.#waitingBytes -= first.bytes.length
      this.#destination.write(first.bytes)
    }
    if (this.#source.isPaused()) this.#source.resume()
    if (this.#isEnding) this.#destination.end()
  }

  stop(): void {
    clearTimeout(this.#timer)
  }
}
