/**
 * Both ends of the connection between the small API server and a member of the small etcd. Each answer has the id of
 * its request.
 */
import { type MemberConnection, NotSentError } from '#apiserver/given/small/store-client.ts'
import { describeError, type Log, logIfBug } from '#kit/contracts/log.ts'
import type { Change, Store } from '#kit/contracts/small-store.ts'
import { dialer, type JsonSocket, listen, type TlsFiles } from './json-socket.ts'

type Call =
  | {
      readonly type: 'compareAndPut'
      readonly key: string
      readonly modRevision: number
      readonly value: string | undefined
    }
  | { readonly type: 'list'; readonly prefix: string }
  | { readonly type: 'watch'; readonly prefix: string; readonly revision: number }
  | { readonly type: 'stop' }
type Request = Call & { readonly id: number }

/** A watch gets one for each change. */
interface Answer {
  readonly id: number
  readonly result?: unknown
  readonly error?: string
}

export async function serveStore(url: string, tls: TlsFiles, store: Store, log: Log): Promise<void> {
  await listen<Answer, Request>(url, tls, (socket) => {
    const watches = new Map<number, () => void>()
    async function answer(request: Request): Promise<void> {
      const { id } = request
      const send = (result: unknown) => socket.send({ id, result })
      if (request.type === 'compareAndPut')
        send(await store.compareAndPut(request.key, request.modRevision, request.value))
      if (request.type === 'list') send(await store.list(request.prefix))
      if (request.type === 'watch') watches.set(id, store.watch(request.prefix, request.revision, send))
      if (request.type !== 'stop') return
      watches.get(id)?.()
      watches.delete(id)
    }
    socket.onValue((request) =>
      answer(request).catch((error) => {
        // With a plain Error, a right member says that it does not know the outcome.
        if (error?.name !== 'Error') logIfBug(log, request.type, error)
        socket.send({ id: request.id, error: describeError(error) })
      }),
    )
    socket.onClose(() => {
      for (const stop of watches.values()) stop()
    })
  })
}

export function connectToMember(url: string, tls: TlsFiles): MemberConnection {
  const dial = dialer<Request, Answer>(url, tls)
  const listeners = new Map<number, (answer: Answer) => void>()
  let known: JsonSocket<Request, Answer> | undefined
  let lastId = 0

  /**
   * Rejects if nothing was sent. If the connection closes later, the listener gets an error. Returns a function that
   * stops listening.
   */
  async function send(call: Call, listener: (answer: Answer) => void): Promise<() => void> {
    const socket = await dial().catch((error: unknown) => Promise.reject(new NotSentError(describeError(error))))
    if (socket !== known) {
      known = socket
      socket.onValue((answer) => listeners.get(answer.id)?.(answer))
      socket.onClose(() => {
        for (const [id, each] of [...listeners]) each({ id, error: `the connection to ${url} was lost` })
        listeners.clear()
      })
    }
    const id = ++lastId
    listeners.set(id, listener)
    socket.send({ ...call, id })
    return () => void (listeners.delete(id) && socket.send({ type: 'stop', id }))
  }

  const ask = <Result>(call: Call) =>
    new Promise<Result>((resolve, reject) => {
      const settle = ({ id, result, error }: Answer) => {
        listeners.delete(id)
        if (error === undefined) resolve(result as Result)
        else reject(new Error(error))
      }
      send(call, settle).catch(reject)
    })

  return {
    compareAndPut: (key, modRevision, value) => ask({ type: 'compareAndPut', key, modRevision, value }),
    list: (prefix) => ask({ type: 'list', prefix }),
    watch(prefix, revision, onChange, onEnd) {
      const started = send({ type: 'watch', prefix, revision }, ({ id, result, error }) => {
        if (error === undefined) return onChange(result as Change)
        listeners.delete(id)
        onEnd()
      }).catch(() => void onEnd())
      return () => void started.then((stop) => stop?.())
    },
  }
}
