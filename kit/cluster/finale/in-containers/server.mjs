// The program of the finale's pods. It serves the page, and says at /who which pod has answered.
import { createServer } from 'node:http'
import { hostname } from 'node:os'

// When a pod is deleted, the nodes still send it new connections until their rules have changed.
const DRAIN_MS = 5_000
const { PAGE, VERSION } = process.env

const server = createServer((request, response) => {
  console.log(`${new Date().toISOString()} ${request.method} ${request.url}`)
  const isWho = request.url === '/who'
  response.writeHead(200, { 'Content-Type': isWho ? 'application/json' : 'text/html; charset=utf-8' })
  response.end(isWho ? JSON.stringify({ pod: hostname(), version: VERSION }) : PAGE)
})

server.listen(8080, () => console.log(`${hostname()} serves version ${VERSION} on port 8080`))

process.on('SIGTERM', () => {
  console.log(`SIGTERM: answering for ${DRAIN_MS / 1000} more seconds`)
  setTimeout(() => server.close(() => process.exit(0)), DRAIN_MS)
})
