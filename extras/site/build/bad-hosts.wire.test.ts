/**
 * The site on a host that forbids Workers, fails, stalls, or shows `404.html` in a deeper path.
 *
 * @module-tag slow
 * @module-tag browser
 */
import { mkdtempSync, rmSync } from 'node:fs'
import type { RequestListener, Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import { openBrowser } from '#testing/open-browser.ts'
import { describeWith } from '#testing/tools.ts'
import { builtSite, withOfflinePages } from '../tests/built-site.ts'
import { serveSite } from './serve-site.ts'

describeWith(['chromium'], 'a bad host', () => {
  let server: Server
  let opened: Awaited<ReturnType<typeof openBrowser>>
  let profile: string
  let address: string
  let serveWell: RequestListener
  let serve: RequestListener
  const open = (name: string) => opened.page.goto(`${address}/${name}`)
  const text = () => opened.page.evaluate('document.body.innerText')

  beforeAll(async () => {
    server = await serveSite(withOfflinePages(await builtSite(), ['map.html', 'lesson-scheduler-2.html']), 0)
    serveWell = server.listeners('request')[0] as RequestListener
    server.removeAllListeners('request').on('request', (request, response) => serve(request, response))
    address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    profile = mkdtempSync(join(tmpdir(), 'hosts-'))
    opened = await openBrowser(profile)
  })
  beforeEach(() => {
    serve = serveWell
  })
  afterAll(async () => {
    await opened.browser.close()
    server.close().closeAllConnections()
    rmSync(profile, { recursive: true, force: true })
  })

  it.each([
    ["'unsafe-eval'", 'Content-Security-Policy'],
    ['blob:', 'Content-Security-Policy'],
    ["blob: 'unsafe-eval'", 'node-1'],
  ])('with a policy that allows %s, a lesson shows "%s"', async (allowed, words) => {
    const policy = `default-src 'self' data: 'unsafe-inline' ${allowed}`
    serve = (request, response) => serveWell(request, response.setHeader('content-security-policy', policy))
    await open('lesson-scheduler-1.html')
    await expect.poll(() => opened.page.$eval('#picture-pane', (pane) => pane.textContent)).toContain(words)
  })

  it('leads back to the site from an unknown address in a deeper path', async () => {
    await open('old/older/page.html')
    await expect.poll(() => opened.page.evaluate("document.querySelector('a.begin').href")).toBe(`${address}/map.html`)
  })

  it('has styles at an unknown address before it has found the site', async () => {
    serve = (request, response) =>
      request.url!.endsWith('.html') ? serveWell(request, response) : response.writeHead(404).end()
    await open('old/page.html')
    expect(await opened.page.evaluate("getComputedStyle(document.querySelector('header')).display")).toBe('flex')
  })

  it('says that switches and the search could not be loaded, and tries again', async () => {
    const { page } = opened
    serve = (request, response) =>
      /switches-|search\.js/.test(request.url!) ? response.writeHead(503).end() : serveWell(request, response)
    await open('read-autoscaling.html')
    await page.type('#query', 'x')
    await expect.poll(text).toContain('search.js could not be loaded. Check your connection')
    expect(await text()).toContain('The switches do not work')
    serve = serveWell
    await page.keyboard.press('Escape')
    await page.click('.sw-problem button')
    await expect.poll(text).not.toContain('The switches do not work')
  })

  it.each<[string, RequestListener]>([
    ['answers 503', (_, response) => response.writeHead(503).end('unavailable')],
    ['sends nothing', () => {}],
    ['stops in the middle', (_, response) => response.writeHead(200).write('<!doctype html>')],
  ])('is replaced by the offline copy if it %s', async (_, badly) => {
    await open('map.html')
    await opened.page.evaluate("document.querySelector('#offline-copy button')?.click()")
    await expect.poll(() => opened.page.evaluate('navigator.serviceWorker.controller?.state')).toBe('activated')
    serve = badly
    await open('lesson-scheduler-2.html')
    expect(await text()).toContain('lesson 2 of')
    server.closeAllConnections()
  })
})
