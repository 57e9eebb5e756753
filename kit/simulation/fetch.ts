/**
 * An HTTP request inside a simulated cluster: `connect` finds the pod, and its pretend image answers. It takes no
 * simulated time.
 */
import type { ClusterView } from '#apiserver/given/admission/plugin.ts'
import { resources } from '#kit/api/resources.ts'
import type { Client, Connection } from './connect.ts'
import { createConnect } from './connect.ts'
import type { Reply } from './images/pretend-image.ts'
import type { ClusterWiring } from './parts.ts'
import type { Process } from './process.ts'

export interface FetchOptions {
  /** How many requests of customers it stands for. Default: 0, which only looks. */
  readonly count?: number
  readonly body?: string
}

export type Fetch = (from: Client, url: string, options?: FetchOptions) => Reply & { readonly connection?: Connection }

/** For a connection that gets no answer. */
const TIMEOUT_MS = 10_000
/** Services can call each other in a circle. */
const MAX_DEPTH = 8

/** @param purpose names its random numbers */
export function createFetch(wiring: ClusterWiring, purpose: string): Fetch {
  const connect = createConnect(wiring, purpose)

  function fetch(from: Client, url: string, { count = 0, body }: FetchOptions = {}, depth = 0): ReturnType<Fetch> {
    const address = parseUrl(url)
    if (!address) return { status: 0, body: `"${url}" is no address such as http://web:8080` }
    if (depth > MAX_DEPTH) return { status: 508, body: 'loop detected' }
    if ('pod' in from && !wiring.objects.get(resources.pods, from.pod, from.namespace)) return NO_NETWORK
    const { host, port, path } = address
    const connection = connect(from, host, port)
    const { outcome, pod, walks } = connection
    if (outcome === 'unknown-host') return { connection, status: 0, body: `lookup ${host}: no such host` }
    const dial = `dial tcp ${host}:${port}`
    if (outcome === 'refused') return { connection, status: 0, body: `${dial}: connect: connection refused` }
    if (outcome === 'timeout') return { connection, status: 0, body: `${dial}: i/o timeout`, ms: TIMEOUT_MS }
    const last = walks.at(-1)!
    const handler = pod && wiring.images.handlerOf(pod.metadata.uid, last.port)
    if (!pod || !handler) {
      const server = `${pod?.metadata.name ?? last.destination}, port ${last.port}`
      return { connection, status: 200, body: `${server}: pretending to run; no container engine is in use` }
    }
    const caller = { namespace: pod.metadata.namespace!, pod: pod.metadata.name }
    return { connection, ...handler({ path, body, count, call: (next) => fetch(caller, next, { count }, depth + 1) }) }
  }
  return fetch
}

const NO_NETWORK: Reply = { status: 0, body: 'network is unreachable' }

export function parseUrl(url: string): { host: string; port: number; path: string } | undefined {
  const [, secure, host, port, path] = /^(?:http(s)?:\/\/)?([\w.-]+)(?::(\d+))?(?:(\/[^?]*)|\?|$)/.exec(url) ?? []
  return host ? { host, port: Number(port ?? (secure ? 443 : 80)), path: path ?? '/' } : undefined
}

/** The API server calls a webhook from the first node that is on, as a pod there would. No certificate is checked. */
export function webhookClient(wiring: ClusterWiring, process: Process): ClusterView['askWebhook'] {
  return async ({ url: given, service }, question, timeoutSeconds) => {
    const url =
      given ?? `https://${service?.name}.${service?.namespace}.svc:${service?.port ?? 443}${service?.path ?? ''}`
    const node = wiring.machines.find(({ state }) => state === 'on')?.name
    const reply = node ? wiring.send({ node }, url, { count: 1, body: JSON.stringify(question) }) : NO_NETWORK
    const { status, body, ms = 0 } = reply
    if (ms > 0) await process.sleep(Math.min(ms, timeoutSeconds * 1000))
    const post = `Post "${url}?timeout=${timeoutSeconds}s"`
    if (ms >= timeoutSeconds * 1000) throw new Error(`${post}: context deadline exceeded`)
    if (status === 0) throw new Error(`${post}: ${body}`)
    if (status >= 300) throw new Error(`an error on the server ("${body}") has prevented the request from succeeding`)
    return JSON.parse(body)
  }
}
