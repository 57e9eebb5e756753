/** Serves the site from memory, to browsers on this machine. */
import { createServer, type Server } from 'node:http'
import { contentType } from './content-type.ts'
import type { SiteFiles } from './site-files.ts'

/** @param port 0 takes any free one */
export function serveSite(files: SiteFiles, port: number): Promise<Server> {
  const server = createServer((request, response) => {
    const name = (request.url ?? '').split('?')[0]!.slice(1) || 'index.html'
    const content = files.get(name)
    if (content === undefined)
      response.writeHead(404, { 'content-type': contentType('404.html') }).end(files.get('404.html'))
    else response.writeHead(200, { 'content-type': contentType(name) }).end(content)
  })
  return new Promise((resolve, reject) => {
    server.on('error', reject)
    server.listen(port, '127.0.0.1', () => resolve(server))
  })
}
