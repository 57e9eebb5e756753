/**
 * Keeps a copy of a hosted site, so that it works offline. `offline.ts` decides when.
 *
 * The network comes first, so a reader who is online sees the newest pages. The copy stands in if the connection fails,
 * the server has an error, or it stalls. Code that runs in the editor's Worker can write to the same cache, so a copy
 * is used only if it has the digest that the build computed.
 */

import { contentType } from '../content-type.ts'

/** The SHA-256 digest of each file of the site, in base64, by name. The build puts it in front of this script. */
declare const DIGESTS: Readonly<Record<string, string>>
/** Changes whenever a file does. */
declare const VERSION: string

interface WorkerEvent {
  readonly request: Request
  /** The page that asks. */
  readonly clientId: string
  /** The page that is being opened, if that is the request. */
  readonly resultingClientId: string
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
/** A server that sends nothing for this time has stalled. */
const STALLED_MS = 4_000
/** They get their scripts from the copy, too: at once, and of their own version. */
const pagesFromCopy = new Set<string>()

worker.addEventListener('install', (event) => event.waitUntil(copySite().then(() => worker.skipWaiting())))
worker.addEventListener('activate', (event) => event.waitUntil(deleteOldCopies().then(() => worker.clients.claim())))
worker.addEventListener('fetch', (event) => {
  const { url, method } = event.request
  const name = url.slice(scope.length).split(/[?#]/, 1)[0] || 'index.html'
  if (method !== 'GET' || !url.startsWith(scope) || !Object.hasOwn(DIGESTS, name)) return
  event.respondWith(answer(event, name))
})

async function answer({ request, clientId, resultingClientId }: WorkerEvent, name: string): Promise<Response> {
  const isPage = request.mode === 'navigate'
  const early = !isPage && pagesFromCopy.has(clientId) ? await readCopy(name) : undefined
  if (early) return early
  const { response, isWell } = download(request)
  const copy = (await isWell) ? undefined : await readCopy(name)
  if (copy && isPage) pagesFromCopy.add(resultingClientId)
  return copy ?? response
}

/** `isWell` resolves when the whole answer is there, or as soon as the server fails or stalls. */
function download(request: Request): { response: Promise<Response>; isWell: Promise<boolean> } {
  // The browser's own cache could answer with pages and scripts of different versions of the site.
  const response = fetch(request, { cache: 'no-cache' }).catch(() => Response.error())
  const isWell = new Promise<boolean>((resolve) => {
    let timer = setTimeout(resolve, STALLED_MS, false)
    const readToEnd = async (answer: Response) => {
      if (answer.type === 'error' || answer.status >= 500 || answer.status === 429) return false
      const reader = answer.clone().body?.getReader()
      while (reader && !(await reader.read()).done) {
        clearTimeout(timer)
        timer = setTimeout(resolve, STALLED_MS, false)
      }
      return true
    }
    response.then(readToEnd).then(resolve, () => resolve(false))
  })
  return { response, isWell }
}

async function copySite(): Promise<void> {
  const cache = await caches.open(CACHE)
  await cache.addAll(Object.keys(DIGESTS).map((name) => new Request(scope + name, { cache: 'no-cache' })))
}

async function deleteOldCopies(): Promise<void> {
  const old = (await caches.keys()).filter((name) => name.startsWith(`${scope} `) && name !== CACHE)
  await Promise.all(old.map((name) => caches.delete(name)))
}

async function readCopy(name: string): Promise<Response | undefined> {
  const copy = await caches.match(scope + name, { cacheName: CACHE, ignoreVary: true })
  if (!copy) return undefined
  const bytes = await copy.arrayBuffer()
  const digest = btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))))
  if (digest !== DIGESTS[name]) return undefined
  return new Response(bytes, { headers: { 'content-type': contentType(name) } })
}
