/** `npm run guide -- --serve`: serves the site to a browser on this machine. */
import { flushCompileCache } from 'node:module'
import type { AddressInfo } from 'node:net'
import { repositoryRoot } from '#kit/repository-root.ts'
import { wholeNumber } from '#terminal/usage-error.ts'
import { serveSite } from '../build/serve-site.ts'
import { siteOnRequest } from '../build/site-on-request.ts'

const USUAL_PORT = '6480'
/** By then, a reader has usually got the first pages. */
const QUIET_AFTER_MS = 10_000

/** Until the process is ended. */
export async function serve(wanted?: string): Promise<number> {
  const port = wholeNumber('--port', wanted ?? USUAL_PORT, 0, 65_535)
  const files = siteOnRequest(repositoryRoot)
  const server = await serveSite(files, port).catch((error: NodeJS.ErrnoException) => {
    if (wanted !== undefined || error.code !== 'EADDRINUSE') throw error
    console.log(
      `Port ${port} is in use, so the site has another address. Work that you saved at the usual address will not appear here.`,
    )
    return serveSite(files, 0)
  })
  console.log(`Open http://127.0.0.1:${(server.address() as AddressInfo).port}/ in a browser. Stop: Ctrl-C`)
  // Node writes its cache when a process exits by itself, and this one is ended by Ctrl-C.
  setTimeout(flushCompileCache, QUIET_AFTER_MS)
  return new Promise(() => {})
}
