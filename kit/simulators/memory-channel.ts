/** gRPC calls to a server in the same process: messages are encoded as for a network, but no socket carries them. */
import type { CallListener as CallHandler, GrpcServices, ServerCall } from '#etcd/given/grpc/grpc-call.ts'
import { type Clock, defer, systemClock } from '#kit/contracts/clock.ts'
import { type CallListener, notConnected } from '#kit/http2/grpc-call.ts'
import type { Channel, OpenCall } from '#kit/http2/grpc-channel.ts'
import { GrpcError } from '#kit/http2/grpc-status.ts'
import type { Headers } from '#kit/http2/hpack.ts'

export interface MemoryServer {
  readonly channel: Channel
  start(services: GrpcServices): void
  /** Nobody knows what becomes of the calls that are under way. */
  stop(): void
}

export function createMemoryServer(name: string, clock: Clock = systemClock): MemoryServer {
  const calls = new Set<MemoryCall>()
  let services: GrpcServices | undefined
  const open: Channel['open'] = (path, listener, { headers = {} } = {}) => {
    if (!services) {
      defer(clock, () => listener.onEnd(notConnected(name, 'it does not run')))
      return { write() {}, end() {}, cancel() {} }
    }
    const call = beginCall(clock, services, path, new Map(Object.entries(headers)), {
      onMessage: (message) => listener.onMessage(message),
      onEnd(error) {
        calls.delete(call)
        listener.onEnd(error)
      },
    })
    calls.add(call)
    return call
  }
  return {
    channel: {
      open,
      call: (path, message) =>
        new Promise((resolve, reject) => {
          let answer: Buffer
          const onMessage = (received: Buffer) => {
            answer = received
          }
          open(path, { onMessage, onEnd: (error) => (error ? reject(error) : resolve(answer)) }).end(message)
        }),
      close() {},
    },
    start(next) {
      services = next
    },
    stop() {
      services = undefined
      for (const call of calls) call.lose(new GrpcError('UNAVAILABLE', `${name} did not answer: it has stopped`))
    },
  }
}

interface MemoryCall extends OpenCall {
  /** Both ends learn that the call is over. */
  lose(error: GrpcError): void
}

/** What one end sends, the other one gets later, and in order. */
function beginCall(
  clock: Clock,
  { methods, toStatus }: GrpcServices,
  path: string,
  headers: Headers,
  client: CallListener,
): MemoryCall {
  const method = methods.get(path)!
  let handler: CallHandler<object> = {}
  let isServed = true
  let isOver = false

  const close = () => {
    if (isServed) handler.onClose?.()
    isServed = false
  }
  const tellEnd = (error?: GrpcError) => {
    if (!isOver) client.onEnd(error)
    isOver = true
  }
  const finish = (error?: GrpcError) => {
    if (!isServed) return
    close()
    defer(clock, () => tellEnd(error))
  }
  const server: ServerCall<object> = {
    headers,
    write(response) {
      const message = Buffer.from(method.encode(response))
      defer(clock, () => !isOver && client.onMessage(message))
      return true
    },
    end: () => finish(),
    fail: (error) => finish(toStatus(error)),
  }
  const attempt = (run: () => void) => {
    try {
      if (isServed) run()
    } catch (error) {
      server.fail(error)
    }
  }
  attempt(() => {
    handler = method.serve(server)
  })
  const write = (message: Uint8Array) =>
    defer(clock, () => attempt(() => handler.onMessage?.(method.decode(Buffer.from(message)))))
  const lose = (error: GrpcError) => {
    close()
    tellEnd(error)
  }
  return {
    write,
    end(message) {
      write(message)
      defer(clock, () => attempt(() => handler.onEnd?.()))
    },
    cancel: () => lose(new GrpcError('CANCELLED', 'the call was cancelled')),
    lose,
  }
}
