// The program of the images brain-and-muscle/shop. It serves the page, and says at /who which pod has answered.
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { hostname } from 'node:os'

// When a pod is deleted, the nodes still send it new connections until their rules have changed.
const DRAIN_MS = 5_000

// Each image passes its own release: see shop-images.ts.
const { version, startMs, port, needsVariable, missingLine } = JSON.parse(process.env.SHOP_RELEASE ?? '')

if (needsVariable && !process.env[needsVariable]) {
  console.error(missingLine)
  process.exit(1)
}

const who = JSON.stringify({ pod: hostname(), version: String(version) })
const template = readFileSync(new URL('./page.html', import.meta.url), 'utf8')
const page = template.replace('SERVED_BY', `${hostname()}, v${version}`)

const server = createServer((request, response) => {
  console.log(`${new Date().toISOString()} ${request.method} ${request.url}`)
  const isWho = request.url === '/who'
  response.writeHead(200, { 'Content-Type': isWho ? 'application/json' : 'text/html; charset=utf-8' })
  response.end(isWho ? who : page)
})

console.log(`Socks & Co., version ${version}, is starting`)
setTimeout(() => server.listen(port, () => console.log(`${hostname()} listens on port ${port}`)), startMs)

process.on('SIGTERM', () => {
  if (!server.listening) process.exit(0)
  console.log(`SIGTERM: answering for ${DRAIN_MS / 1000} more seconds`)
  setTimeout(() => server.close(() => process.exit(0)), DRAIN_MS)
})
