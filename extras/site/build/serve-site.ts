/** Serves the site to browsers on this machine. */
import { createServer, type Server, type ServerResponse } from 'node:http'
import { describeError } from '#kit/contracts/log.ts'
import type { Content } from '../course-data/recipes.ts'
import { contentType } from './content-type.ts'

export interface ServedFiles {
  /** Undefined if the site has no such file. */
  get(name: string): Content | undefined | Promise<Content | undefined>
}

/** @param port 0 takes any free one */
export function serveSite(files: ServedFiles, port: number): Promise<Server> {
  const server = createServer((request, response) => {
    const name = (request.url ?? '').split('?')[0]!.slice(1) || 'index.html'
    answer(files, name, response).catch((error) => {
      const message = `${name} could not be made: ${describeError(error)}`
      console.error(message)
      response.writeHead(500, { 'content-type': contentType('error.txt') }).end(message)
    })
  })
  return new Promise((resolve, reject) => {
    server.on('error', reject)
    server.listen(port, '127.0.0.1', () => resolve(server))
  })
}

async function answer(files: ServedFiles, name: string, response: ServerResponse): Promise<void> {
  const content = await files.get(name)
  if (content !== undefined) {
    response.writeHead(200, { 'content-type': contentType(name) }).end(content)
    return
  }
  const noSuchPage = await files.get('404.html')
  response.writeHead(404, { 'content-type': contentType('404.html') }).end(noSuchPage)
}
