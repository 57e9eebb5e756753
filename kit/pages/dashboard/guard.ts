/**
 * Who may use the dashboard's server: the page that it has served itself, and nobody else.
 *
 * The server can do all that the kubeconfig may do, and any web page can send requests to this machine. So three things are checked:
 *
 * - `Host` names the loopback address. A foreign name that points to this machine (DNS rebinding) does not.
 * - `Origin`, which browsers add to requests of other pages, is the server's own.
 * - The token of the address is there. Only who has read the address in the terminal knows it.
 */
import { timingSafeEqual } from 'node:crypto'
import type { IncomingMessage } from 'node:http'

export interface Refusal {
  readonly code: number
  readonly message: string
}

export interface Door {
  readonly port: number
  readonly token: string
}

/** Undefined if the request may pass. */
export function refusalOf(
  { headers, url = '/' }: Pick<IncomingMessage, 'headers' | 'url'>,
  door: Door,
): Refusal | undefined {
  const hosts = [`127.0.0.1:${door.port}`, `localhost:${door.port}`]
  if (!hosts.includes(headers.host ?? '')) return { code: 421, message: 'The dashboard is served only at 127.0.0.1.' }
  if (headers.origin !== undefined && headers.origin !== `http://${headers.host}`)
    return { code: 403, message: 'Other web pages may not use the dashboard.' }
  if (!URL.canParse(url, 'http://localhost')) return { code: 400, message: 'This is not a valid URL.' }
  const token = new URL(url, 'http://localhost').searchParams.get('token') ?? ''
  if (!isSame(token, door.token))
    return {
      code: 401,
      message: 'The token is missing from the address: use the whole address that "npm run dashboard" prints.',
    }
  return undefined
}

/** In a time that does not tell how much of it is right. */
function isSame(given: string, expected: string): boolean {
  const a = Buffer.from(given)
  const b = Buffer.from(expected)
  return a.length === b.length && timingSafeEqual(a, b)
}
