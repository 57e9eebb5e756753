/**
 * The page of a shop lesson, from a folder and with real keys: the first lesson in three browsers, and the rest in Chromium.
 *
 * @module-tag slow
 * @module-tag browser
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { readChapters } from '#lessons/engine/read-chapters.ts'
import { checkpointFile } from '#lessons/shop/flow/checkpoint-file.ts'
import { BROWSERS } from '#testing/browsers.ts'
import { sample } from '#testing/sampling.ts'
import type { Tab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import { builtSite } from '../tests/built-site.ts'
import { editorIn } from '../tests/editor-in-browser.ts'
import { ENDLESS_LOOP, withSkippedSilence } from '../tests/endless-loop.ts'

const scheduler = readChapters(root)[0]!
const stub = generateStubTree(root, scheduler.lab).files.get('small-scheduler.ts')
const schedulerAfter = (id: string) => checkpointFile(root, scheduler, id)!.text
const MAY_LEAVE = "dispatchEvent(new Event('beforeunload', { cancelable: true }))"
const BIND = "await bind(pod, 'node-1')"

let folder: string
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'shop-'))
  writeFiles(join(folder, 'site'), withSkippedSilence(await builtSite()))
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function shopIn(tab: Tab) {
  const goto = async (page: string) => {
    // A lesson that is half done would ask first.
    await tab.evaluate("addEventListener('beforeunload', (event) => event.stopImmediatePropagation(), true)")
    await tab.goto(pathToFileURL(join(folder, 'site', `${page}.html`)).href)
  }
  return {
    ...editorIn(tab),
    goto,
    /** As somebody who has passed the scheduler's second lesson, and has this file. */
    async open(id: string, text: string) {
      const entries = { 'kit.lesson.scheduler-2': { passed: true }, [`kit.file.${scheduler.file}`]: { text, stub } }
      await goto('map')
      await tab.evaluate('[localStorage.clear(), sessionStorage.clear()]')
      for (const [key, value] of Object.entries(entries)) {
        await tab.evaluate(`localStorage.setItem('${key}', ${JSON.stringify(JSON.stringify(value))})`)
      }
      await goto(`lesson-${id}`)
    },
    async command(line: string) {
      await tab.click('.terminal textarea')
      await tab.type(line)
      await tab.press('Enter')
    },
  }
}

// One browser is enough for the sample, because the lessons run in all three.
const sampledBrowsers = sample(BROWSERS, { of: 'browsers', only: ['Chromium'] }, ([name]) => name)

for (const [name, tools, open] of sampledBrowsers) {
  describeWith(tools, name, () => {
    let tab: Tab
    let shop: ReturnType<typeof shopIn>
    beforeAll(async () => {
      mkdirSync(join(folder, name))
      tab = await open(join(folder, name))
      shop = shopIn(tab)
    })
    afterAll(() => tab?.close())

    it("opens the shop on the learner's scheduler, and ticks each goal when the cluster reaches it", async () => {
      await shop.open('shop-open', schedulerAfter('scheduler-2'))
      await shop.waitForText('.storefront', 'There is no Service')
      expect(await shop.text('.component[data-state="own"]')).toBe('your scheduler')
      expect(await shop.text('#stand-in')).toBe('')
      await shop.command('kubectl apply -f shop.yaml')
      await shop.waitForText('#goals [data-state="next"]', 'asks for 1 pod')
      await shop.waitForText('.storefront', 'Socks & Co.')
      await shop.waitForText('.acts', /Your scheduler bound shop-\S+ to node-1 \(line \d+/)
      expect(await shop.text('#next')).toContain('Skip')
      expect(await tab.evaluate(MAY_LEAVE)).toBe(false)

      await tab.click('.cm-line:nth-child(6)')
      await tab.press('End')
      await tab.press('Backspace')
      await tab.type('3')
      await shop.command('kubectl apply -f shop.yaml --dry-run=client')
      await shop.waitForText('.terminal:not(.busy)', 'dry run')
      expect(await shop.text('#manifest-pane .bar')).toContain('not applied')
      await shop.command('kubectl apply -f shop.yaml')
      await shop.waitForText('#next', 'Next')
      await shop.waitForText('#manifest-pane .bar', /^shop.yaml$/)
      expect(await shop.text('#notice')).toBe('')
      expect(await tab.evaluate(MAY_LEAVE)).toBe(true)
      await shop.command('echo notes > mine.txt; echo "wrote $(cat mine.txt)"')
      await shop.waitForText('.terminal:not(.busy)', 'wrote notes')

      await tab.click('#start-again')
      await shop.waitForText('.cm-content', 'replicas: 1')
      await tab.click('#undo')
      await shop.waitForText('.cm-content', 'replicas: 3')
      expect(await shop.text('#manifest-pane .bar')).toContain('not applied')
      await shop.command('echo "has $(cat mine.txt)"')
      await shop.waitForText('.terminal', 'has notes')
      // iOS would not ask before it leaves the page, so the file must be saved by now.
      expect(await tab.evaluate("localStorage['kit.file.terminals/lesson-shop-open/mine.txt']")).toContain('notes')
    })

    if (name !== 'Chromium') return

    it('outlives a scheduler that never comes back, names it, and offers ours', async () => {
      await shop.open('shop-open', schedulerAfter('scheduler-2').replace(BIND, ENDLESS_LOOP))
      await shop.waitForText('#notice', /with your scheduler, .* a loop that never waits/)
      await tab.click('#use-ours')
      await shop.command('kubectl apply -f shop.yaml')
      await shop.waitForText('.storefront', 'Socks & Co.')
      expect(await shop.text('#components')).toContain('All of its components are ours')
      expect(await shop.text('#stand-in')).toContain('"your scheduler" in this text means our version')
    })

    it('plays a fault on a click, beside the code of before', { tags: 'not-sampled' }, async () => {
      await shop.open('shop-night', schedulerAfter('scheduler-7'))
      await shop.waitForText('.objects', '1 desired, 1 ready')
      await tab.click('#start-again')
      await shop.command('kubectl scale deployment shop --replicas=3')
      await shop.waitForText('.objects', '3 desired, 3 ready')
      await tab.click('#goals button')
      await shop.waitForText('.node.off', 'off, not noticed')
      await shop.waitForText('#next', 'Next')
      const before = () => tab.evaluate<string>("document.querySelector('.chart svg').getAttribute('aria-label')")
      await expect.poll(before).toMatch(/^before: all on node-1: \d+ visits have failed/)
    })

    it("keeps the learner's own manifest, and leads from it to the end of part one", async () => {
      await shop.open('shop-bad-day', schedulerAfter('scheduler-7'))
      await tab.click('.cm-content')
      await tab.type('metadata:')
      await tab.press('Enter')
      await tab.type('name: shop')
      await shop.goto('lesson-shop-worse-day')
      await shop.waitForText('.cm-content', /^metadata:\s* {2}name: shop$/)
      await tab.click('.cm-content')
      await tab.press('Control', 'a')
      await tab.press('Backspace')
      await shop.waitForText('#saved', 'Earlier versions')
      expect(await shop.text('.cm-content')).toBe('')
      await tab.press('Control', 'z')
      await shop.waitForText('.cm-content', /^metadata:\s* {2}name: shop$/)
      await shop.goto('lesson-shop-bad-day')
      await tab.click('#next')
      await shop.waitForText('h1', 'Part one: the end')
      expect(await shop.text('article')).toContain('npm run import')
    })
  })
}
