/**
 * A learner's other cluster, such as one at work: a server on loopback, and a home folder whose `.kube/config` names it.
 * kubectl goes there whenever a page does not name its cluster.
 */
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

export async function startDecoyCluster() {
  const requests: string[] = []
  const server = createServer(({ method, url }, response) => {
    requests.push(`${method} ${url}`)
    response.writeHead(403).end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')

  const home = mkdtempSync(join(tmpdir(), 'home-'))
  const config = {
    clusters: [{ name: 'work', cluster: { server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } }],
    contexts: [{ name: 'work', context: { cluster: 'work' } }],
    'current-context': 'work',
  }
  mkdirSync(join(home, '.kube'))
  writeFileSync(join(home, '.kube', 'config'), JSON.stringify(config))

  return {
    home,
    /** The requests since the last call. */
    takeRequests: () => requests.splice(0),
    close(): void {
      server.close()
      rmSync(home, { recursive: true, force: true })
    },
  }
}
