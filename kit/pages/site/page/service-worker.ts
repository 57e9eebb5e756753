/**
 * Keeps a copy of a hosted site, so that it works offline after the first visit.
 *
 * The network always comes first, so a reader who is online sees the newest pages. Code that runs in the editor's
 * Worker can write to the same cache, so a copy is used only if it has the digest that the build computed.
 */

import { contentType } from '../content-type.ts'

/** The SHA-256 digest of each file of the site, in base64, by name. The build puts it in front of this script. */
declare const DIGESTS: Readonly<Record<string, string>>
/** Changes whenever a file does. */
declare const VERSION: string

interface WorkerEvent {
  readonly request: Request
  waitUntil(work: Promise<unknown>): void
  respondWith(response: Promise<Response>): void
}

const worker = globalThis as unknown as {
  readonly registration: ServiceWorkerRegistration
  readonly clients: { claim(): Promise<void> }
  skipWaiting(): Promise<void>
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void
}
/** Several sites may share an origin, as all of one owner do on GitHub Pages. */
const { scope } = worker.registration
const CACHE = `${scope} ${VERSION}`

worker.addEventListener('install', (event) => event.waitUntil(copySite().then(() => worker.skipWaiting())))
worker.addEventListener('activate', (event) => event.waitUntil(deleteOldCopies().then(() => worker.clients.claim())))
worker.addEventListener('fetch', (event) => {
  const { url, method } = event.request
  const name = url.slice(scope.length).split(/[?#]/, 1)[0] || 'index.html'
  if (method !== 'GET' || !url.startsWith(scope) || !Object.hasOwn(DIGESTS, name)) return
  // The browser's own cache could answer with pages and scripts of different versions of the site.
  event.respondWith(fetch(event.request, { cache: 'no-cache' }).catch(() => readCopy(name)))
})

async function copySite(): Promise<void> {
  const cache = await caches.open(CACHE)
  await cache.addAll(Object.keys(DIGESTS).map((name) => new Request(scope + name, { cache: 'no-cache' })))
}

async function deleteOldCopies(): Promise<void> {
  const old = (await caches.keys()).filter((name) => name.startsWith(`${scope} `) && name !== CACHE)
  await Promise.all(old.map((name) => caches.delete(name)))
}

async function readCopy(name: string): Promise<Response> {
  const copy = await caches.match(scope + name, { cacheName: CACHE, ignoreVary: true })
  if (!copy) return Response.error()
  const bytes = await copy.arrayBuffer()
  const digest = btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))))
  if (digest !== DIGESTS[name]) return Response.error()
  return new Response(bytes, { headers: { 'content-type': contentType(name) } })
}
