/**
 * The dashboard's server, on the loopback address only: the page, a stream of what changes, and what the page asks for.
 *
 * | request | answer |
 * |---|---|
 * | `GET /` | the page |
 * | `GET /changes` | a `ClusterView` now and after each change, as server-sent events |
 * | `GET /journey?namespace=…&name=…` | the journey of a pod, as a page of its own |
 * | `POST /ask` | see `page-requests.ts` |
 */
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { StatusError } from '#kit/api/status-error.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import type { ClusterView } from './cluster-view.ts'
import { type Door, refusalOf } from './guard.ts'
import { type PageRequest, parsePageRequest } from './page-requests.ts'

export interface DashboardOptions {
  /** 0: any free port. */
  readonly port: number
  readonly page: string
  readonly view: () => ClusterView
  readonly onChange: (listener: () => void) => () => void
  readonly answer: (request: PageRequest) => Promise<object>
  /** The page. Throws if there is nothing to tell. */
  readonly journey: (namespace: string, name: string) => string
}

export interface DashboardServer extends RunningComponent {
  /** With the token. */
  readonly address: string
}

const MAX_BODY_BYTES = 10_000

/** The pages bring their own code, styles and fonts; nothing else is loaded, and no other page may frame them. */
const HEADERS = {
  'content-security-policy':
    "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; font-src data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
  'cache-control': 'no-store',
}

export async function startDashboardServer(options: DashboardOptions): Promise<DashboardServer> {
  const token = randomBytes(24).toString('base64url')
  let door: Door = { port: options.port, token }
  const server = createServer((request, response) => {
    const refusal = refusalOf(request, door)
    if (refusal) return send(response, refusal.code, 'text/plain', refusal.message)
    handle(options, request, response).catch((error) => {
      if (response.headersSent) response.destroy()
      else send(response, codeOf(error), 'text/plain', describeError(error))
    })
  })
  await once(server.listen(options.port, '127.0.0.1'), 'listening').catch((cause: NodeJS.ErrnoException) => {
    const problem = cause.code === 'EADDRINUSE' ? 'is in use' : `cannot be used (${cause.code})`
    throw new Error(`Port ${options.port} ${problem}. Choose another one with --port, or leave that flag out.`)
  })
  door = { port: (server.address() as AddressInfo).port, token }
  return {
    address: `http://127.0.0.1:${door.port}/?token=${token}`,
    async stop() {
      const closed = new Promise((resolve) => server.close(resolve))
      server.closeAllConnections()
      await closed
    },
  }
}

async function handle(options: DashboardOptions, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const { pathname, searchParams } = new URL(request.url ?? '/', 'http://localhost')
  switch (`${request.method} ${pathname}`) {
    case 'GET /':
      return send(response, 200, 'text/html', options.page)
    case 'GET /changes':
      return sendChanges(options, response)
    case 'GET /journey':
      return sendJourney(options, searchParams, response)
    case 'POST /ask': {
      const answer = await options.answer(parsePageRequest(await readJson(request)))
      return send(response, 200, 'application/json', JSON.stringify(answer))
    }
    default:
      return send(response, 404, 'text/plain', 'There is no such page.')
  }
}

function sendJourney({ journey }: DashboardOptions, query: URLSearchParams, response: ServerResponse): void {
  try {
    send(response, 200, 'text/html', journey(query.get('namespace') ?? '', query.get('name') ?? ''))
  } catch (error) {
    send(response, 404, 'text/plain', describeError(error))
  }
}

/** An error of the API server keeps its own code. */
function codeOf(error: unknown): number {
  if (error instanceof StatusError) return error.code
  return error instanceof TypeError ? 400 : 500
}

function send(response: ServerResponse, code: number, type: string, body: string): void {
  response.writeHead(code, { ...HEADERS, 'content-type': `${type}; charset=utf-8` }).end(body)
}

/** Each event is the whole view: a page that has missed some is right again with the next one. */
function sendChanges({ view, onChange }: DashboardOptions, response: ServerResponse): void {
  response.writeHead(200, { ...HEADERS, 'content-type': 'text/event-stream' })
  let isOutdated = false
  const tell = () => {
    // A page that does not read gets only the newest view when it reads again, so no views pile up in memory.
    isOutdated = response.writableNeedDrain
    if (!isOutdated) response.write(`data: ${JSON.stringify(view())}\n\n`)
  }
  tell()
  response.on('drain', () => isOutdated && tell())
  response.on('close', onChange(tell))
}

async function readJson(request: IncomingMessage): Promise<unknown> {
  let text = ''
  for await (const chunk of request.setEncoding('utf8')) {
    text += chunk
    if (text.length > MAX_BODY_BYTES) throw new TypeError('The request is too long.')
  }
  try {
    return JSON.parse(text)
  } catch {
    throw new TypeError('The request is not JSON.')
  }
}
