/**
 * The page of a lesson, from a folder and with real keys: the first lesson in three browsers, and the rest in Chromium.
 *
 * @module-tag slow
 * @module-tag browser
 */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { strFromU8, unzipSync } from 'fflate'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { writeFiles } from '#kit/system/file-tree.ts'
import { readChapters } from '#lessons/engine/read-chapters.ts'
import { parseName, parseRecord, RECORD_FILE } from '#lessons/engine/record.ts'
import { RELEASED_LESSONS } from '#lessons/tests/released-lessons.ts'
import { BROWSERS } from '#testing/browsers.ts'
import { sample } from '#testing/sampling.ts'
import { puppeteerTab, type Tab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import { builtSite } from '../tests/built-site.ts'
import { editorIn } from '../tests/editor-in-browser.ts'
import { type OpenSite, openSite } from '../tests/site-in-browser.ts'

let folder: string
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'lessons-'))
  writeFiles(join(folder, 'site'), await builtSite())
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function lessonIn(tab: Tab) {
  const { text, waitForText } = editorIn(tab)
  const isShown = (selector: string) => tab.evaluate<boolean>(`document.querySelector('${selector}')?.offsetHeight > 0`)
  return {
    text,
    waitForText,
    isShown,
    async answer() {
      await waitForText('#verdict', 'Answer the question')
      await tab.click('.answer')
      return waitForText('#verdict', /Not yet|passes already|before this lesson fails/)
    },
    async takeCheckpoint() {
      await tab.click('#show-lines')
      await tab.click('#take-checkpoint')
      await waitForText('#verdict', 'Passed.')
    },
  }
}

for (const [name, tools, open] of BROWSERS) {
  describeWith(tools, name, () => {
    let tab: Tab
    afterAll(() => tab?.close())

    it('asks first, marks the line of a wrong write, and passes with one line', async () => {
      mkdirSync(join(folder, name))
      tab = await open(join(folder, name))
      const lesson = lessonIn(tab)
      await tab.goto(pathToFileURL(join(folder, 'site/lesson-scheduler-1.html')).href)
      await lesson.waitForText('.lesson-picture', 'node-1')
      expect(await lesson.isShown('#idea')).toBe(false)
      expect(await lesson.answer()).toContain('still has no node')
      expect(await lesson.isShown('.marked-line')).toBe(false)

      await tab.click('.cm-activeLine')
      await tab.press('End')
      await tab.press('Enter')
      await tab.type("await bind(pod, 'node-')")
      await tab.press('Control', 'Enter')
      await lesson.waitForText('#verdict', 'there is no such node')
      await lesson.waitForText('.marked-line', "bind(pod, 'node-')")
      await tab.press('ArrowLeft')
      await tab.press('ArrowLeft')
      await tab.type('1')
      await tab.press('Control', 'Enter')
      await lesson.waitForText('#verdict', 'Passed.')
      expect(await lesson.isShown('.marked-line')).toBe(false)
      await tab.reload()
      await lesson.waitForText('#next', 'Next')
    })

    it('names a missing await in code that passes, leads to its line, and shows what the code prints', {
      tags: 'not-sampled',
    }, async () => {
      const lesson = lessonIn(tab)
      await lesson.waitForText('#verdict', 'Passed.')
      await tab.click('.cm-scroller')
      await tab.press('Control', 'End')
      await tab.type("console.log('hello', [1]); Promise.resolve()")
      await tab.press('Control', 'Enter')
      await lesson.waitForText('#verdict', /Passed\..*await is missing before Promise\.resolve/s)
      await lesson.waitForText('.print', 'hello [ 1 ]')
      await tab.click('.cm-scroller')
      await tab.press('Control', 'End')
      await tab.press('Enter')
      await tab.click('#verdict [data-line]')
      await lesson.waitForText('.cm-activeLine', 'Promise.resolve()')
    })
  })
}

describeWith(['chromium'], 'lessons in a page', () => {
  let site: OpenSite
  let tab: Tab
  let lesson: ReturnType<typeof lessonIn>
  beforeAll(async () => {
    site = await openSite(await builtSite())
    await site.page.setViewport({ width: 1366, height: 768 })
    await site.page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }])
    tab = puppeteerTab(site.page)
    lesson = lessonIn(tab)
  })
  afterAll(() => site?.close())

  const store = (entries: object) => tab.evaluate(`void Object.assign(localStorage, ${JSON.stringify(entries)})`)
  const stored = () => tab.evaluate<Record<string, string>>('({ ...localStorage })')
  const ownText = async (): Promise<string> => JSON.parse((await stored())[`kit.file.${readChapters()[0]!.file}`]!).text

  it('stops a loop that never waits, and runs again afterwards', async () => {
    await site.open('lesson-scheduler-2.html')
    await lesson.answer()
    await tab.click('.cm-content')
    await tab.press('Control', 'End')
    await tab.type('while (true) {}')
    await tab.press('Control', 'Enter')
    await lesson.waitForText('#verdict', 'Is there a loop that never waits?')
    await lesson.takeCheckpoint()
    await tab.click('#saved')
    expect(await lesson.text('#versions summary')).toMatch(/Earlier versions \(\d\)/)
  })

  const sampledChapters = sample(readChapters(), { of: 'chapters', only: ['scheduler', 'etcd'] }, ({ id }) => id)
  it.each(sampledChapters)(
    'plays the last lesson of the chapter $id, which passes its step',
    async ({ lessons, step }) => {
      const earlier = lessons.slice(0, -1).filter(({ id }) => !['scheduler-2', 'scheduler-10'].includes(id))
      await store(Object.fromEntries(earlier.map(({ id }) => [`kit.lesson.${id}`, '{"passed":true}'])))
      await site.open(`lesson-${lessons.at(-1)!.id}.html`)
      await lesson.waitForText('#verdict', 'Answer the question')
      if (await lesson.isShown('#take-start')) await tab.click('#take-start')
      expect(await lesson.answer()).toContain('Not yet.')
      await lesson.takeCheckpoint()
      expect(await tab.evaluate(`localStorage.getItem('kit.step.${step}')`)).toBe('passed')
      expect(site.problems).toEqual([])
    },
  )

  it('runs the finished components on the front page, and counts their points on the map', async () => {
    await site.open('index.html')
    await site.page.waitForSelector('[data-yours~="scheduler"][data-yours~="etcd"] .pod.ready')
    await tab.click('[data-id="component/kube-scheduler"]')
    expect(await lesson.text('#story')).toContain('This one is yours.')
    expect(await lesson.text('[data-chapter-card="scheduler"]')).toContain('finished')
    expect(await lesson.text('#start')).toMatch(/^Continue/)
    await site.open('map.html')
    await lesson.waitForText('#labs .count', /^[1-9]\d+ of \d+ points$/)
  })

  it('tells code that passes already, and plays the checkpoint that fails', async () => {
    await site.open('lesson-scheduler-10.html')
    await lesson.answer()
    await lesson.waitForText('#verdict', 'Your code passes already.')
    expect(await lesson.text('.lesson-picture')).toMatch(/3 of 2 CPUs.*late.*0 of 2 CPUs/)
    await site.page.focus('#picture-pane input')
    await site.page.keyboard.press('Home')
    expect(await lesson.text('.lesson-picture')).not.toContain('3 of 2')
  })

  it('puts the record into the download, says so, and takes it back', async () => {
    await tab.click('#saved')
    await site.page.type('#learner-name', 'Zoe Ray')
    await tab.click('#download')
    await lesson.waitForText('#notice', RECORD_FILE)
    const zip = join(site.downloads, 'my-labs-Zoe-Ray.zip')
    await expect.poll(() => existsSync(zip)).toBe(true)
    const recordText = strFromU8(unzipSync(readFileSync(zip))[RECORD_FILE]!)
    expect(parseName(recordText)).toBe('Zoe Ray')
    const record = parseRecord(recordText)
    expect(record['scheduler-2']).toMatchObject({ passed: true, runs: 2, tookCheckpoint: true, firstAnswer: 0 })

    await tab.evaluate('localStorage.clear()')
    const [chooser] = await Promise.all([site.page.waitForFileChooser(), tab.click('#open-files')])
    await chooser.accept([zip])
    await lesson.waitForText('#notice', 'Merged with your work: progress in the lessons')
    await site.open('chapter-scheduler.html')
    await lesson.waitForText('tr:nth-child(2) .record', '2 runs, took the checkpoint')
  })

  it('changes nothing for a look, and continues behind somebody who only watches', async () => {
    await tab.evaluate('localStorage.clear()')
    await site.open('lesson-scheduler-9.html')
    await lesson.waitForText('#verdict', 'Answer the question')
    expect(await stored()).toEqual({})
    await site.open('lesson-scheduler-1.html')
    await lesson.answer()
    await tab.click('#show-lines')
    await tab.click('#watch-checkpoint')
    await lesson.waitForText('#verdict', 'The checkpoint passes.')
    expect(Object.keys(await stored())).toEqual(['kit.lesson.scheduler-1'])
    await site.open('chapter-scheduler.html')
    await lesson.waitForText('#go-on', `Continue: ${readChapters()[0]!.lessons[1]!.title}`)
  })

  it('undoes a checkpoint with one click, and makes no mixture with Ctrl-Z', async () => {
    await site.open('lesson-scheduler-1.html')
    await lesson.waitForText('#verdict', 'Not yet')
    await site.page.focus('.cm-content')
    await tab.type('const mine = 42')
    const mine = await ownText()
    await lesson.takeCheckpoint()
    const checkpoint = await ownText()
    await site.page.focus('.cm-content')
    await tab.press('Control', 'z')
    expect(await ownText()).toBe(checkpoint)
    await tab.click('#undo')
    expect(await ownText()).toBe(mine)
  })

  it('goes on where a learner of the release 53904300 is, and leaves their file alone in a hunt', async () => {
    const { file, lessons } = readChapters()[0]!
    await site.open('map.html')
    await tab.evaluate('localStorage.clear()')
    await store(RELEASED_LESSONS.storage)
    await site.open('index.html')
    await lesson.waitForText('#start', `Continue: ${lessons.find(({ id }) => id === 'scheduler-9')!.title}`)
    await site.open('lesson-scheduler-9.html')
    await lesson.answer()
    const own = await ownText()
    const released: string = JSON.parse(RELEASED_LESSONS.storage[`kit.file.${file}`]!).text
    // The update brings our present wording of the opening comment, which this learner has not edited.
    const replaced = released.split('\n').filter((line) => !own.split('\n').includes(line))
    expect(replaced).toEqual([expect.stringContaining(' * A whole scheduler.')])
    expect(await lesson.isShown('#take-start')).toBe(false)

    await site.open(`lesson-${lessons.find(({ kind }) => kind === 'hunt')!.id}.html`)
    expect(await lesson.answer()).toContain('Not yet.')
    await lesson.takeCheckpoint()
    expect(await ownText()).toBe(own)
    expect(site.problems).toEqual([])
  })

  it('is a book on a phone: the picture stands in the text, and the checkpoint plays', async () => {
    await site.open('map.html')
    await tab.evaluate('localStorage.clear()')
    await site.page.setViewport({ width: 390, height: 844 })
    await site.open('lesson-scheduler-5.html')
    await lesson.answer()
    await tab.click('#show-lines')
    await tab.click('#watch-checkpoint')
    await lesson.waitForText('article #verdict', 'The checkpoint passes.')
    expect(await lesson.isShown('#afterwards')).toBe(true)
    expect(await tab.evaluate('document.documentElement.scrollWidth > innerWidth')).toBe(false)
  })
})
