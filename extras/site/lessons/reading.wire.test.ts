/**
 * How the page of a lesson reads and plays on a laptop: its text, its picture, and the room for the editor.
 *
 * @module-tag slow
 * @module-tag browser
 */
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { readChapters } from '#lessons/engine/read-chapters.ts'
import { puppeteerTab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import { builtSite } from '../tests/built-site.ts'
import { editorIn } from '../tests/editor-in-browser.ts'
import { type OpenSite, openSite } from '../tests/site-in-browser.ts'

const { lessons } = readChapters().find(({ id }) => id === 'scheduler')!
/** In this lesson, events are late, and a third pod is bound to a node for two. */
const ASSUME = lessons.find(({ name }) => name === 'scheduler-assume')!
const PAGE = `lesson-${ASSUME.id}.html`

describeWith(['chromium'], 'the page of a lesson', () => {
  let site: OpenSite
  const tools = () => editorIn(puppeteerTab(site.page))
  /** @param code an expression about `element` */
  const ask = <T>(selector: string, code: string) =>
    puppeteerTab(site.page).evaluate<T>(`((element) => ${code})(document.querySelector('${selector}'))`)
  const text = (selector: string) => ask<string>(selector, 'element.innerText')
  const boxOf = async (selector: string) => (await (await site.page.$(selector))!.boundingBox())!

  async function answer(page = PAGE, number = 1): Promise<void> {
    await site.open(page)
    await tools().waitForText('#verdict', 'Answer the question')
    await site.page.click(`.answer:nth-of-type(${number})`)
    await tools().waitForText('#verdict', 'Not yet')
  }

  beforeAll(async () => {
    const files = new Map(await builtSite())
    // In this copy of the page, the lesson's script does not come by itself.
    files.set('no-script.html', String(files.get(PAGE)).replace('"lesson.js', '"missing.js'))
    files.set('late-script.html', String(files.get(PAGE)).replace(/<script src="lesson\.js.*?<\/script>/, ''))
    site = await openSite(files)
    await site.page.setViewport({ width: 1366, height: 768 })
    await site.page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }])
  })
  afterEach(async () => {
    await site.clearStorage()
    expect(site.problems).toEqual([])
  })
  afterAll(() => site?.close())

  it('says that it is loading, and keeps a click on an answer', async () => {
    await site.open('late-script.html')
    expect(await text('#picture-pane')).toContain('Loading')
    await site.page.click('.answer:nth-of-type(2)')
    await site.page.addScriptTag({ url: 'lesson.js' })
    await tools().waitForText('#verdict', 'Not yet')
    expect(await text('.reply q')).toBe(ASSUME.question.answers[1]!.text.replaceAll('`', ''))
  })

  it('says so if its script does not come', async () => {
    await site.open('no-script.html')
    expect(await text('#picture-pane')).toContain('The lesson cannot start. missing.js could not be loaded.')
  })

  it('shrinks the question to the reply to a wrong choice, and names the functions to change', async () => {
    const wrong = ASSUME.question.right === 0 ? 1 : 0
    await answer(PAGE, wrong + 1)
    const { answers, right } = ASSUME.question
    const reply = answers[wrong]!.reply ?? answers[right]!.text
    expect(await text('.question')).toMatch(/^Not quite\. You said: /)
    expect(await text('.question')).toContain(reply.replace(/[`*]/g, '').replace(/\s+/g, ' ').trim())
    expect(await text('#idea .places')).toContain('choose')
    expect(await text('.changed-line')).toContain('function')
  })

  it('says when the text goes on', async () => {
    await answer()
    const isShown = () => ask<boolean>('#more-text', 'element.checkVisibility({ visibilityProperty: true })')
    await site.page.setViewport({ width: 1366, height: 500 })
    await expect.poll(isShown).toBe(true)
    await expect
      .poll(() => site.page.$eval('article', (article) => article.scrollTo(0, article.scrollHeight)).then(isShown))
      .toBe(false)
    await site.page.setViewport({ width: 1366, height: 768 })
  })

  it('hangs one pod too many over the edge of its node, while late events wait on the wire', async () => {
    await answer()
    const node = await boxOf('.box.node.wrong')
    const pod = await boxOf('.box.node .chip.wrong')
    const late = await boxOf('.lane .chip.late')
    expect(pod.x + pod.width / 2).toBeGreaterThan(node.x + node.width)
    expect(late.x).toBeGreaterThan(pod.x + pod.width)
    expect(late.x + late.width).toBeLessThan((await boxOf('.box.yours')).x)
  })

  it('steps from event to event, and shows an object as it is and as it was told', async () => {
    await answer()
    const end = await text('.latest-event')
    expect(end).toContain('you bound the pod b to node-1')
    await site.page.click('#back')
    expect(await text('.lesson-picture')).toContain('2 of 2 CPUs')
    await site.page.click('#step')
    expect(await text('.latest-event')).toBe(end)

    await site.page.click('.box.node .chip.wrong')
    const columns = await site.page.$$eval('.json-view tr:has(td)', (rows) =>
      [0, 1].map((at) => JSON.parse(rows.map((row) => row.children[at]!.textContent).join(''))),
    )
    expect(columns.map(({ spec }) => spec.nodeName)).toEqual(['node-1', undefined])
    await site.page.keyboard.press('Escape')
    expect(await text(':focus')).toBe('b')

    await site.page.click('#events')
    expect(await text('.lesson-timeline [aria-current]')).toContain('you bound the pod b to node-1')
  })

  it('shows 20 lines of at least 13 pixels while the learner writes', async () => {
    await answer()
    await site.page.click('.cm-scroller')
    const pixels = (name: string) => ask<number>('.cm-scroller', `parseFloat(getComputedStyle(element).${name})`)
    expect(await pixels('fontSize')).toBeGreaterThanOrEqual(13)
    expect((await pixels('height')) / (await pixels('lineHeight'))).toBeGreaterThanOrEqual(20)
  })

  it('runs on Ctrl+S, and leaves Ctrl+Alt+[ to keyboards that type brackets with it', async () => {
    await answer()
    const isTaken = (keys: object) => {
      const init = JSON.stringify({ ...keys, bubbles: true, cancelable: true })
      return ask<boolean>('.cm-content', `!element.dispatchEvent(new KeyboardEvent('keydown', ${init}))`)
    }
    for (const key of ['[', ']', '\\']) expect(await isTaken({ key, ctrlKey: true, altKey: true }), key).toBe(false)
    expect(await isTaken({ key: 's', [process.platform === 'darwin' ? 'metaKey' : 'ctrlKey']: true })).toBe(true)
  })

  it('plays the scene with all faults when the last lesson is passed, and has Next after Run', async () => {
    await answer(`lesson-${lessons.at(-1)!.id}.html`)
    await site.page.click('#show-lines')
    expect(await ask('.passage', 'element.translate')).toBe(false)
    await site.page.click('#take-checkpoint')
    await tools().waitForText('#all-faults', 'Everything goes wrong at once.')
    await site.page.click('#events')
    expect(await text('.lesson-timeline')).toMatch(/for \d+ s: /)
    await site.page.focus('#run')
    await site.page.keyboard.press('Tab')
    expect(await text(':focus')).toMatch(/^Next/)
  })
})
