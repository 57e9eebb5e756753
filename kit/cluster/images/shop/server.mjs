// The program of the images brain-and-muscle/shop. Browsers get the page, /who says which pod has answered, and curl gets a line.
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { hostname } from 'node:os'

// An `import` of this module would also load the client of `fetch`, and that slows down each start.
/** @type {typeof import('node:http')} */
const { createServer } = createRequire(import.meta.url)('node:http')

// When a pod is deleted, the nodes still send it new connections until their rules have changed.
const DRAIN_MS = 5_000

// Each image passes its own release: see shop-images.ts.
const { version, startMs, port, needsVariable, settings = [], lines } = JSON.parse(process.env.SHOP_RELEASE ?? '')

console.log(lines.starting)
if (needsVariable && !process.env[needsVariable]) {
  console.error(lines.missingVariable)
  process.exit(1)
}
const missing = settings.find((/** @type {string} */ name) => !readSetting(name))
if (missing) {
  console.error(lines.missingSetting.replaceAll('NAME', missing))
  process.exit(1)
}

/** @param {string} name */
function readSetting(name) {
  const file = process.env[`${name}_FILE`] ?? ''
  return process.env[name] || (existsSync(file) ? readFileSync(file, 'utf8').trimEnd() : undefined)
}

const currency = settings.includes('CURRENCY') ? readSetting('CURRENCY') : undefined
const prices = currency ? `, prices in ${currency}` : ''
let isLoading = currency !== undefined
const who = JSON.stringify({ pod: hostname(), version: String(version) })
const template = readFileSync(new URL('./page.html', import.meta.url), 'utf8')
const page = template.replace('SERVED_BY', `${hostname()}, v${version}`)

const server = createServer((request, response) => {
  console.log(`${new Date().toISOString()} ${request.method} ${request.url}`)
  const [type, body] = isLoading ? ['text/plain', `${lines.loading}\n`] : answerTo(request)
  response.writeHead(isLoading ? 503 : 200, { 'Content-Type': `${type}; charset=utf-8` })
  response.end(body)
})

/** @param {import('node:http').IncomingMessage} request */
function answerTo({ url, headers }) {
  if (url === '/who') return ['application/json', who]
  if (headers.accept?.includes('text/html')) return ['text/html', page]
  return ['text/plain', `${lines.servedBy} ${hostname()}${prices}\n`]
}

if (startMs > 0) console.log(lines.loading)
if (isLoading) server.listen(port)
setTimeout(open, startMs)

function open() {
  if (isLoading) console.log(`${lines.open} ${currency}.`)
  else server.listen(port, () => console.log(lines.listening))
  isLoading = false
}

process.on('SIGTERM', () => {
  if (!server.listening) process.exit(0)
  console.log(`SIGTERM: answering for ${DRAIN_MS / 1000} more seconds`)
  setTimeout(() => server.close(() => process.exit(0)), DRAIN_MS)
})
