/**
 * The server makes single files in any order, and they must be those of the written site.
 *
 * @module-tag slow
 */
import type { AddressInfo } from 'node:net'
import { gunzipSync } from 'node:zlib'
import { expect, it, onTestFinished, vi } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { builtSite } from '../tests/built-site.ts'
import { type ServedFiles, serveSite } from './serve-site.ts'
import { siteOnRequest } from './site-on-request.ts'

async function serve(files: ServedFiles): Promise<(name: string) => Promise<Response>> {
  const server = await serveSite(files, 0)
  onTestFinished(() => server.close().closeAllConnections())
  return (name) => fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${name}`)
}

function unpack(script: string): string {
  return gunzipSync(Buffer.from(script.split("'").at(-2)!, 'base64')).toString()
}

it('makes the same pages and data as npm run site, but no offline copy', async () => {
  const written = await builtSite()
  const get = await serve(siteOnRequest(repositoryRoot))
  const solution = [...written.keys()].find((name) => name.startsWith('solution-'))!
  const pages = [solution, 'lab-3.3.html', 'read-3.3.html', 'lesson-scheduler-1.html', 'incident-1.html', 'index.html']
  const scripts = ['lab-3.js', 'lab-3-importable.js', 'lab-3-solutions.js', 'chapter-scheduler-data.js', 'site.css']

  const texts = await Promise.all([...pages, ...scripts].map(async (name) => [name, await (await get(name)).text()]))

  for (const [name, text] of texts) expect(text, name).toBe(String(written.get(name!)).replace(/\?v=\w{8}"/g, '"'))
  // The served modules keep their comments, and a comment must not look like an import.
  const modulesIn = (script: unknown) => Object.keys(JSON.parse(unpack(String(script)))).sort()
  expect(modulesIn(await (await get('cluster.js')).text())).toEqual(modulesIn(written.get('cluster.js')))
  expect((await get('service-worker.js')).status).toBe(404)
})

it('names a file that cannot be made, and goes on serving', async () => {
  const printed = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => printed.mockRestore())
  const get = await serve({ get: (name) => (name === 'map.html' ? 'The map' : Promise.reject(new Error('No title.'))) })

  const broken = await get('read-3.3.html')

  expect(broken.status).toBe(500)
  expect(await broken.text()).toBe('read-3.3.html could not be made: No title.')
  expect(printed).toHaveBeenCalledWith('read-3.3.html could not be made: No title.')
  expect(await (await get('map.html')).text()).toBe('The map')
})
