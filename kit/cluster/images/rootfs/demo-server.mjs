// The default command of brain-and-muscle/demo:1: it answers every HTTP request with its host name. That is the name of the pod, so you see
// which pod has answered.
import { createRequire } from 'node:module'
import { hostname } from 'node:os'

// An `import` of this module would also load the client of `fetch`, and that slows down each start.
/** @type {typeof import('node:http')} */
const { createServer } = createRequire(import.meta.url)('node:http')

const port = Number(process.env.PORT ?? 8080)

const server = createServer((request, response) => {
  console.log(`${new Date().toISOString()} ${request.method} ${request.url} from ${request.socket.remoteAddress}`)
  // One request per connection: kept-open connections would hide how a Service spreads its load.
  response.writeHead(200, { 'Content-Type': 'text/plain', Connection: 'close' })
  response.end(`${hostname()}\n`)
})

server.listen(port, () => console.log(`${hostname()} listens on port ${port}`))

for (const signal of ['SIGTERM', 'SIGINT']) {
  process.on(signal, () => {
    console.log(`${signal}: finishing open requests`)
    server.close(() => process.exit(0))
    server.closeIdleConnections()
  })
}
