/**
 * The site that an edition writes.
 *
 * @module-tag slow
 * @module-tag browser
 * @module-tag own-process
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type WrittenEdition, writeEditionOfLab3 } from '#cli/edition/test-edition.ts'
import { readCatalog } from '#course/catalog.ts'
import { answersOfIncidents } from '#incidents/tests/answers.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readFiles } from '#kit/system/file-tree.ts'
import { givenByLessons } from '#lessons/tests/answers.ts'
import { unpackText } from '#pages/linker/chunk.ts'
import { openBrowser } from '#testing/open-browser.ts'
import { puppeteerTab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import { answersOfLabs, createAnswerSearch } from '#tests/testing/answer-search.ts'
import { editorIn } from '../tests/editor-in-browser.ts'

describeWith(['chromium'], 'the site of an edition', () => {
  let edition: WrittenEdition
  const inSite = (name = '') => join(edition.folder, 'site', name)
  const solutionOf = (file: string) => readFileSync(join(root, 'solutions/03-scheduler', file), 'utf8')
  const { steps } = readCatalog().find((lab) => lab.number === 3)!
  beforeAll(async () => {
    edition = await writeEditionOfLab3()
    await edition.run('site', '--out', inSite())
  })
  afterAll(() => edition.remove())

  it('has no answers in plain text', () => {
    const findAnswers = createAnswerSearch(answersOfLabs(root), givenByLessons(root), answersOfIncidents(root))
    expect(findAnswers(readFiles(inSite()))).toEqual([])
  })

  it('has no solution: not to be shown, and not among the files that give the types', async () => {
    const scripts = readdirSync(inSite()).filter((name) => name.endsWith('.js'))
    const packed = scripts.map(
      (name) => /^\(globalThis\.kitChunks.* = '(.*)'/.exec(readFileSync(inSite(name), 'utf8'))?.[1],
    )
    const all = (await Promise.all(packed.map((text) => (text ? unpackText(text) : '')))).join('\n')
    const has = (line: string) => all.includes(JSON.stringify(line.trim()).slice(1, -1))
    const stubOf = (file: string) => String(edition.files.get(`labs/03-scheduler/src/${file}`))
    const longLines = (text: string) => text.split('\n').filter((line) => line.trim().length > 90)

    expect(longLines(stubOf('queue.ts')).every(has), 'the search finds a stub').toBe(true)
    const ofSteps = steps.flatMap((step) => step.files)
    const stubs = ofSteps.map(stubOf).join('\n')
    const secrets = ofSteps
      .flatMap((file) => longLines(solutionOf(file)))
      .filter((line) => !stubs.includes(line.trim()))
    expect(secrets.length).toBeGreaterThan(20)
    expect(secrets.filter(has)).toEqual([])
    expect(scripts.filter((name) => name.includes('solutions'))).toEqual([])
  })

  it('has the book of its lab, and no pages with our code', () => {
    expect(readFileSync(inSite('read-prologue.html'), 'utf8')).toContain('rel="next" href="read-3.html"')
    expect(readFileSync(inSite('read-all.html'), 'utf8')).not.toMatch(/href="(solution-|read-4|[^":]*\.md)/)
    expect(readdirSync(inSite()).filter((name) => name.startsWith('solution-'))).toEqual([])
    expect(readdirSync(inSite()).filter((name) => name.includes('puzzle'))).toEqual([])
    expect(readFileSync(inSite('read-3.3.html'), 'utf8')).not.toContain('open-puzzle')
  })

  it('plays a packed incident', async ({ onTestFinished }) => {
    const { browser, page } = await openBrowser(join(edition.folder, 'incident-profile'), {
      defaultViewport: { width: 1280, height: 720 },
    })
    onTestFinished(() => browser.close())
    await page.goto(`${pathToFileURL(inSite('incident-1.html')).href}#seed=anna`)
    const traffic = () => page.evaluate(`document.querySelector('#traffic')?.textContent`)
    await page.waitForFunction(`/\\d fail/.test(document.querySelector('#traffic')?.textContent)`)
    expect(await traffic()).toMatch(/(\d+) of \1 fail/)
  })

  it('judges the last step', async ({ onTestFinished }) => {
    const {
      id,
      files: [file],
    } = steps.at(-1)!
    const { browser, page } = await openBrowser(join(edition.folder, 'profile'), {
      defaultViewport: { width: 1280, height: 720 },
    })
    onTestFinished(() => browser.close())
    const editor = editorIn(puppeteerTab(page))
    await page.goto(pathToFileURL(inSite(`lab-${id}.html`)).href)
    await editor.write(solutionOf(file!))
    expect(await editor.run()).toContain(`Step ${id} passes`)
  })
})
