/** The playground in Chromium, used with real clicks and keys. All waits allow for a very busy machine. */
import type { Page } from 'puppeteer-core'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { BenchContext } from '#tests/bench/benchmark.ts'
import type { OpenSite } from '../site-in-browser.ts'

/** A click on a node, which explains it, or on the button Back. */
export type Interaction = 'a click' | 'Back'

const TIMEOUT_MS = 60 * 60_000
const POLL_MS = 100
/** The opening has enough writes for so many steps back. */
const CLICKS = 7

// These are expressions of the page.
const HEADING = "document.querySelector('#explanation h2')?.textContent"
const LAST_MARK = "document.querySelector('#timeline .mark:last-child')?.dataset.id"
const SECONDS = "document.querySelector('#time').textContent.split(':').reduce((sum, part) => 60 * sum + +part, 0)"

export class Playground {
  readonly #site: OpenSite
  readonly #page: Page
  readonly #signal: AbortSignal

  static async create({ signal, cleanup }: BenchContext): Promise<Playground> {
    const { siteFiles } = await import('../../build/site-files.ts')
    const { openSite } = await import('../site-in-browser.ts')
    // Puppeteer would end this process at Ctrl-C, before it has printed its figures.
    const site = await openSite(await siteFiles(repositoryRoot), { handleSIGINT: false })
    cleanup(site.close)
    site.page.setDefaultTimeout(TIMEOUT_MS)
    await site.page.setViewport({ width: 1366, height: 768 })
    return new Playground(site, signal)
  }

  private constructor(site: OpenSite, signal: AbortSignal) {
    this.#site = site
    this.#page = site.page
    this.#signal = signal
  }

  /** Starts a new cluster. Returns when the page first showed its text, and its running pods. */
  async open(): Promise<{ textMs: number; podsMs: number }> {
    await this.leave()
    await this.#site.open('playground.html')
    await this.#page.waitForSelector('.pod.ready', { signal: this.#signal })
    const podsMs = Number(await this.#page.evaluate('performance.now()'))
    const textMs = Number(await this.#waitFor("performance.getEntriesByName('first-contentful-paint')[0]?.startTime"))
    return { textMs, podsMs }
  }

  async leave(): Promise<void> {
    await this.#page.goto('about:blank')
  }

  /** Types a command into the terminal, and presses Enter. */
  async type(command: string): Promise<void> {
    await this.#page.type('#terminal textarea', `${command}\n`)
  }

  async setSpeed(speed: 1 | 60): Promise<void> {
    await this.#page.click(`[data-speed="${speed}"]`)
  }

  async allowMotion(isAllowed: boolean): Promise<void> {
    const value = isAllowed ? 'no-preference' : 'reduce'
    await this.#page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value }])
  }

  /** Waits until the picture has no room for the names of pods. */
  async waitForManyPods(): Promise<void> {
    await this.#waitFor("document.querySelector('#picture :is(.dot, .sum)') !== null")
  }

  async waitForReplicas(count: number): Promise<void> {
    await this.#waitFor(`document.querySelector('#picture').textContent.includes('${count} of ${count} ready')`)
  }

  /** Waits until the clock of the cluster shows this time. */
  async waitForMinute(minutes: number): Promise<void> {
    await this.#waitFor(`${SECONDS} >= ${60 * minutes}`)
  }

  /** Back leaves the cluster paused. */
  async medianMs(answer: Interaction): Promise<number> {
    if (answer === 'Back') {
      await this.#page.click('#pause')
      await this.#waitFor("document.querySelector('.is-paused') !== null")
    }
    const times: number[] = []
    for (let round = 0; round < CLICKS; round++)
      times.push(await (answer === 'Back' ? this.#timeOfClick('#back', LAST_MARK) : this.#timeOfClickOnNode()))
    return times.sort((a, b) => a - b)[Math.floor(CLICKS / 2)]!
  }

  async #timeOfClickOnNode(): Promise<number> {
    const node = (await this.#page.evaluate(HEADING)) === 'node-1' ? 'node-2' : 'node-1'
    return this.#timeOfClick(`.title[data-id="nodes//${node}"]`, HEADING)
  }

  /**
   * From the press of the mouse button to the frame that shows the answer, in milliseconds.
   *
   * @param shown an expression of the page, whose value the click changes
   */
  async #timeOfClick(selector: string, shown: string): Promise<number> {
    await this.#page.evaluate(`{
      globalThis.answerMs = undefined
      addEventListener('pointerdown', ({ timeStamp }) => {
        const before = ${shown}
        const look = () => {
          if (${shown} === before) requestAnimationFrame(look)
          else globalThis.answerMs = performance.now() - timeStamp
        }
        requestAnimationFrame(look)
      }, { once: true })
    }`)
    await this.#page.click(selector)
    return Number(await this.#waitFor('globalThis.answerMs'))
  }

  /** Returns the first value of the expression that is truthy. Ctrl-C ends the wait. */
  async #waitFor(expression: string): Promise<unknown> {
    const value = await this.#page.waitForFunction(expression, { polling: POLL_MS, signal: this.#signal })
    return value.jsonValue()
  }
}
