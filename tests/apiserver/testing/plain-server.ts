/**
 * Our whole API server over plain HTTP, for tests of single requests and their answers.
 */
import type { ApiObject } from '#kit/api/objects.ts'
import type { UserInfo } from '#kit/contracts/apiserver.ts'
import { createSimEtcdStore, type SimEtcdStore } from '#simulators/etcd-store.ts'
import { startServer } from './start-server.ts'

export interface WireAnswer {
  readonly status: number
  readonly headers: Headers
  /** Parsed if it is JSON, otherwise empty. */
  readonly body: ApiObject & { readonly reason?: string; readonly message?: string; readonly code?: number }
  readonly text: string
}

export interface WireRequest {
  readonly method?: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: unknown
}

export interface PlainServer {
  /** "http://127.0.0.1:40123" */
  readonly url: string
  readonly etcd: SimEtcdStore
  /** Sends a request as the administrator, unless the headers have another token. */
  ask(path: string, request?: WireRequest): Promise<WireAnswer>
  /** The events of a watch until it ends, or until there are enough of them. */
  watch(
    path: string,
    enough?: number | ((line: WatchLine) => boolean),
    headers?: Readonly<Record<string, string>>,
  ): Promise<WatchLine[]>
  /** Like `watch`, but resolves as soon as the server has started the watch. */
  startWatch(...args: Parameters<PlainServer['watch']>): Promise<{ readonly lines: Promise<WatchLine[]> }>
  stop(): Promise<void>
}

export interface WatchLine {
  readonly type: string
  readonly object: ApiObject
}

/** @param users by their token, besides the administrator's, which is "admin" */
export async function startPlainServer(users: ReadonlyMap<string, UserInfo> = new Map()): Promise<PlainServer> {
  const etcd = createSimEtcdStore()
  const { url, stop } = await startServer({ etcd, tokens: users })
  const withToken = (headers: WireRequest['headers']) => ({ Authorization: 'Bearer admin', ...headers })

  const ask: PlainServer['ask'] = async (path, { method = 'GET', headers, body } = {}) => {
    const response = await fetch(url + path, {
      method,
      headers: withToken({ ...(body !== undefined && { 'Content-Type': 'application/json' }), ...headers }),
      ...(body !== undefined && { body: JSON.stringify(body) }),
    })
    const text = await response.text()
    const isJson = response.headers.get('content-type')?.startsWith('application/json') && text !== ''
    return { status: response.status, headers: response.headers, body: isJson ? JSON.parse(text) : {}, text }
  }

  const startWatch: PlainServer['startWatch'] = async (path, enough = Number.POSITIVE_INFINITY, headers) => {
    const controller = new AbortController()
    const response = await fetch(url + path, { headers: withToken(headers), signal: controller.signal })
    return { lines: readLines(response, enough).finally(() => controller.abort()) }
  }
  const watch: PlainServer['watch'] = async (...args) => (await startWatch(...args)).lines

  return { url, etcd, ask, watch, startWatch, stop }
}

async function readLines(response: Response, enough: number | ((line: WatchLine) => boolean)): Promise<WatchLine[]> {
  const isEnough = (line: WatchLine) => (typeof enough === 'number' ? lines.length >= enough : enough(line))
  const lines: WatchLine[] = []
  let rest = ''
  const decoder = new TextDecoder()
  for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {
    const [last = '', ...whole] = (rest + decoder.decode(chunk, { stream: true })).split('\n').reverse()
    rest = last
    lines.push(...whole.reverse().map((line) => JSON.parse(line) as WatchLine))
    const [newest] = lines.slice(-1)
    if (newest && isEnough(newest)) break
  }
  return lines
}
