/** The editor of a step, used with real keys and clicks. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { Tab } from '#testing/tab.ts'

/** The editor works without these files of the site. With them, each page needs seconds more once it checks types. */
export const COMPILER_FILES = ['language-service.js', 'package-types.js']

export function editorIn(tab: Tab) {
  /** Empty if there is no such element. */
  const text = (selector: string) =>
    tab.evaluate<string>(`document.querySelector(${JSON.stringify(selector)})?.textContent ?? ''`)
  const waitForText = async (selector: string, wanted: string | RegExp) => {
    await expect.poll(() => text(selector)).toMatch(wanted)
    return text(selector)
  }
  /** What the browser has stored of the open file. */
  const saved = async () => String(await tab.evaluate(`localStorage.getItem('kit.file.${await text('.caption')}')`))
  const focus = async () => {
    await waitForText('.parts', 'To write')
    await showPane(2)
    await tab.click('.code-frame')
  }
  /**
   * Enters the text at once, as a paste does. Each real key would make the browser check and draw the code again.
   * The editor takes a single character for a key, so it closes a bracket that comes alone.
   */
  const insert = async (code: string) => {
    if (code !== '') await tab.evaluate(`document.execCommand('insertText', false, ${JSON.stringify(code)})`)
  }
  const selectStub = async (symbol: string) => {
    await focus()
    await tab.click(`[data-part="${symbol}"]`)
    await waitForText('.cm-activeLine', 'NotImplemented')
  }
  const verdict = () => waitForText('.verdict', /^(Step|The tests could not run)/)
  /** A narrow window shows one pane at a time. */
  const showPane = async (position: number) => {
    if (await tab.evaluate("document.querySelector('.pane-tabs').offsetHeight > 0")) {
      await tab.click(`.pane-tabs :nth-child(${position})`)
    }
  }
  return {
    text,
    /** Opens the tab with the buttons for files, links and versions. */
    async showWork() {
      await waitForText('.parts', 'To write')
      await showPane(2)
      await tab.click('#saved')
    },
    waitForText,
    insert,
    /** Replaces the whole file. */
    async write(code: string) {
      await focus()
      await tab.press('Control', 'a')
      await tab.press('Delete')
      await insert(code)
    },
    /** Types over the stub of a part, key by key. */
    async typePart(symbol: string, body: string) {
      await selectStub(symbol)
      await tab.type(body)
    },
    /** Replaces the stub of a part. It types the word before each `^`, and takes its completion with the import. */
    async writePart(symbol: string, body: string) {
      await selectStub(symbol)
      const pieces = body.split('^')
      for (const piece of pieces.slice(0, -1)) {
        const start = /\w+$/.exec(piece)![0]
        await insert(piece.slice(0, -start.length))
        await tab.type(start)
        await waitForText('.cm-tooltip-autocomplete [aria-selected]', new RegExp(`^${start}\\w*[#.]`))
        await tab.click('.cm-tooltip-autocomplete [aria-selected]')
        await expect.poll(saved).toMatch(new RegExp(`import \\{[^}]*\\b${start}`))
      }
      await insert(pieces.at(-1)!)
    },
    saved,
    /** The texts of all these elements. */
    texts: (selector: string) =>
      tab.evaluate<string[]>(
        `[...document.querySelectorAll(${JSON.stringify(selector)})].map((each) => each.textContent)`,
      ),
    /** Types at the end of the file. */
    async append(code: string) {
      await focus()
      await tab.press('Control', 'End')
      await tab.type(code)
    },
    /** Waits until a run has ended. */
    verdict,
    /** Resolves with the verdict. It leaves the editor alone, which would load the compiler when it gets the focus. */
    async run() {
      await waitForText('.parts', 'To write')
      await showPane(2)
      await tab.evaluate("document.querySelector('#run').focus()")
      await tab.press('Enter')
      return verdict()
    },
  }
}

/** @param path under `solutions` */
export function solutionText(path: string): string {
  return readFileSync(join(repositoryRoot, 'solutions', path), 'utf8')
}
