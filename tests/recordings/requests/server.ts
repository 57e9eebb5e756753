/** Sends requests to an API server. */
import { Agent as HttpAgent, request as httpRequest } from 'node:http'
import { Agent, request as httpsRequest } from 'node:https'
import type { ApiObject } from '#kit/api/objects.ts'

export interface Request {
  readonly method: string
  /** "/api/v1/namespaces/default/pods?dryRun=All" */
  readonly path: string
  readonly body?: unknown
  /** Absent: JSON. */
  readonly contentType?: string | undefined
  readonly accept?: string | undefined
}

export interface ParsedResponse {
  readonly code: number
  readonly object: ApiObject
  readonly warnings: readonly string[]
}

export interface AskedServer {
  ask(request: Request): Promise<ParsedResponse>
  close(): void
}

/** @param url "https://127.0.0.1:6443". Its certificate is not checked: this is for a test server on this machine. */
export function serverAt(url: string, token: string): AskedServer {
  const isSecure = url.startsWith('https:')
  const agent = isSecure
    ? new Agent({ keepAlive: true, rejectUnauthorized: false })
    : new HttpAgent({ keepAlive: true })
  const ask = ({ method, path, body, contentType = 'application/json', accept = 'application/json' }: Request) =>
    new Promise<ParsedResponse>((resolve, reject) => {
      const text = body === undefined ? '' : JSON.stringify(body)
      const headers = {
        Authorization: `Bearer ${token}`,
        Accept: accept,
        'Content-Length': Buffer.byteLength(text),
        ...(text && { 'Content-Type': contentType }),
      }
      const send = isSecure ? httpsRequest : httpRequest
      const sent = send(new URL(path, url), { method, headers, agent }, (response) => {
        const chunks: Buffer[] = []
        response.on('data', (chunk: Buffer) => chunks.push(chunk))
        response.on('error', reject)
        response.on('end', () => {
          const warnings = (response.headersDistinct.warning ?? []).map(textOfWarning)
          resolve({ code: response.statusCode ?? 0, warnings, object: parsed(Buffer.concat(chunks).toString('utf8')) })
        })
      })
      // kube-apiserver fails on a few wrong definitions, and closes the connection.
      sent.on('error', ({ message }) => resolve({ code: 500, warnings: [], object: { message } }))
      sent.end(text)
    })
  return { ask, close: () => agent.destroy() }
}

/** Some errors are plain text, not JSON. */
function parsed(text: string): ApiObject {
  try {
    return JSON.parse(text) as ApiObject
  } catch {
    return { message: text.trim() }
  }
}

/** `299 - "unknown field \"a\""` → `unknown field "a"` */
function textOfWarning(header: string): string {
  const quoted = /^299 \S+ "((?:[^"\\]|\\.)*)"/.exec(header)?.[1]
  return quoted === undefined ? header : quoted.replace(/\\(.)/g, '$1')
}
