/**
 * A site is replaced by a newer one, while a browser has progress and an offline copy of the old one.
 *
 * @module-tag slow
 * @module-tag browser
 */
import { mkdtempSync, rmSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { openBrowser } from '#testing/open-browser.ts'
import { puppeteerTab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import { builtSite, withOfflinePages } from '../tests/built-site.ts'
import { editorIn } from '../tests/editor-in-browser.ts'
import { serveSite } from './serve-site.ts'
import { serviceWorker } from './site-files.ts'
import { siteOnRequest } from './site-on-request.ts'

const PAGES = ['map.html', 'lesson-scheduler-1.html']

describeWith(['chromium'], 'an update of the site', () => {
  it('shows the new pages at once and offline, and keeps the progress, also when the kit serves it', async () => {
    const files = withOfflinePages(await builtSite(), PAGES)
    const server = await serveSite(files, 0)
    // Hosts of static files let browsers keep them for a while.
    server.prependListener('request', (_, response) => response.setHeader('cache-control', 'max-age=3600'))
    const stopServer = () => server.close().closeAllConnections()
    const profile = mkdtempSync(join(tmpdir(), 'update-'))
    const { browser, page, problems } = await openBrowser(profile)
    onTestFinished(async () => {
      await browser.close()
      stopServer()
      rmSync(profile, { recursive: true, force: true })
    })
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const { text, waitForText } = editorIn(puppeteerTab(page))
    const copies = () => page.evaluate('caches.keys()') as Promise<string[]>

    await page.setViewport({ width: 1366, height: 768 })
    await page.goto(`${address}/lesson-scheduler-1.html`)
    await waitForText('#verdict', 'Answer the question')
    await page.click('.answer')
    await waitForText('#verdict', 'Not yet')
    await page.click('#show-lines')
    await page.click('#take-checkpoint')
    await waitForText('#verdict', 'Passed.')
    await expect.poll(() => page.evaluate('navigator.serviceWorker.controller?.state')).toBe('activated')
    const [oldCopy] = await copies()

    files.set('map.html', String(files.get('map.html')).replace('<h1>The map', '<h1>The new map'))
    files.delete('service-worker.js')
    const renewed = withOfflinePages(new Map([['service-worker.js', serviceWorker(files)]]), PAGES)
    files.set('service-worker.js', renewed.get('service-worker.js')!)
    await page.goto(`${address}/map.html`)
    expect(await text('h1')).toBe('The new map')
    expect(await text('#lessons .count')).toMatch(/^1 of/)

    await page.evaluate('navigator.serviceWorker.ready.then((registration) => registration.update()).then(() => {})')
    await expect.poll(copies).not.toContain(oldCopy)
    stopServer()
    await page.reload()
    expect(await text('h1')).toBe('The new map')
    await page.goto(`${address}/lesson-scheduler-1.html`)
    await waitForText('#verdict', 'Passed.')

    // The site of `npm run guide -- --serve` at the same address removes the copy, and keeps the progress.
    const served = await serveSite(siteOnRequest(repositoryRoot), Number(new URL(address).port))
    onTestFinished(() => served.close().closeAllConnections())
    await page.goto(`${address}/map.html`)
    await expect
      .poll(() => page.evaluate('navigator.serviceWorker.getRegistrations().then((all) => all.length)'))
      .toBe(0)
    expect(await copies()).toEqual([])
    await page.reload()
    expect(await text('h1')).toBe('The map')
    expect(await text('#lessons .count')).toMatch(/^1 of/)
    expect(await text('#offline-copy')).toBe('')
    expect(problems).toEqual([])
  })
})
