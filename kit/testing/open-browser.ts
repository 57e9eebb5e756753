/** Chromium or Firefox with an empty page, for tests of the kit's pages. */
import { accessSync, constants } from 'node:fs'
import { delimiter, join } from 'node:path'
import puppeteer, { type Browser, type LaunchOptions, type Page } from 'puppeteer-core'

export interface OpenBrowser {
  readonly browser: Browser
  readonly page: Page
  /** Errors of the page's scripts. */
  readonly problems: string[]
}

/** Work that a test does not need, and that takes much of the CPU time of loading a page. */
const LEAN_CHROMIUM = [
  '--disable-gpu',
  '--disable-software-rasterizer',
  '--disable-smooth-scrolling',
  // The browser's own toolbar is drawn even without a window, and parts of it are pages with processes of their own.
  '--kiosk',
  '--disable-features=InitialWebUI,WebUIOmniboxPopup,WebUIOmniboxAimPopup',
  // The next page uses the process of the previous one, which ends with its Workers.
  '--disable-features=BackForwardCache,ProactivelySwapBrowsingInstance,RenderDocument,SpareRendererForSitePerProcess',
  // A test's Workers end so soon that most optimizations and collections of garbage do not pay.
  '--js-flags=--invocation-count-for-maglev=2000 --invocation-count-for-turbofan=30000 --min-semi-space-size=16',
]
/** Without a graphics card, the CPU draws each frame. */
const LEAN_FIREFOX = { 'layout.frame_rate': 15, 'dom.ipc.processPrelaunch.enabled': false }

/**
 * The browser reports no requests, because that takes a part of each page's load. A test that listens to them needs the
 * option `networkEnabled`.
 *
 * @param profile a folder that the browser may fill
 */
export async function openBrowser(profile: string, options: LaunchOptions = {}): Promise<OpenBrowser> {
  // Chromium does not start its sandbox as root.
  const isRoot = process.getuid?.() === 0
  const browser = await puppeteer.launch({
    networkEnabled: false,
    issuesEnabled: false,
    ...options,
    timeout: 0,
    protocolTimeout: 0,
    ...(options.browser === 'firefox'
      ? { executablePath: pathOf('firefox-esr'), extraPrefsFirefox: { ...LEAN_FIREFOX } }
      : { executablePath: pathOf('chromium'), args: [...LEAN_CHROMIUM, ...(isRoot ? ['--no-sandbox'] : [])] }),
    userDataDir: profile,
  })
  const page = await browser.newPage()
  // The test's own limit counts: it knows how busy a machine may be.
  page.setDefaultTimeout(0)
  // A crashed page answers nothing, so each later test would wait for its whole limit. On a closed page, it fails at once.
  page.once('error', (error) => {
    console.error(`The test's page is closed: ${error.message}`)
    page.close().catch(() => {})
  })
  const problems: string[] = []
  page.on('pageerror', (error) => problems.push(String(error)))
  return { browser, page, problems }
}

function pathOf(program: string): string | undefined {
  const places = (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, program))
  return places.find((place) => {
    try {
      accessSync(place, constants.X_OK)
      return true
    } catch {
      return false
    }
  })
}
