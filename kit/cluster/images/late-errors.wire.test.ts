/** The engine answers 200 before a pull or an import has succeeded. A stand-in for it on loopback reports its error late. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import Dockerode from 'dockerode'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'
import { importImage } from './ensure-images.ts'

const MESSAGE = 'toomanyrequests: try again later'
const server = createServer((request, response) => {
  request.resume()
  request.once('end', () => {
    if (request.url?.endsWith('/json')) {
      // The engine has only one image, which was built on it.
      const isBuilt = request.url.includes('/built')
      response.writeHead(isBuilt ? 200 : 404).end(isBuilt ? '{"RepoDigests":[]}' : '{"message":"no such image"}')
      return
    }
    const lines = [{ status: 'Downloading' }, { error: MESSAGE, errorDetail: { message: MESSAGE } }]
    response.end(lines.map((line) => `${JSON.stringify(line)}\r\n`).join(''))
  })
})
let docker: Dockerode

beforeEach(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  docker = new Dockerode({ host: '127.0.0.1', port: (server.address() as AddressInfo).port })
})
afterEach(() => {
  server.close()
  server.closeAllConnections()
})

it('an error in the middle of a pull is an error', async () => {
  await expect(connectDocker(docker).pullImage('demo:1')).rejects.toThrow(MESSAGE)
})

it('an image that was built on the engine is not pulled', async () => {
  await expect(connectDocker(docker).pullImage('built:latest')).resolves.toBeUndefined()
})

it('an error in the middle of an import is an error', async () => {
  const recipe = { reference: 'demo:1', files: new Map(), config: [], check: 'true' }
  await expect(importImage(docker, recipe, 'test')).rejects.toThrow(MESSAGE)
})
