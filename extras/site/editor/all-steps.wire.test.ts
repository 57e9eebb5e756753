/**
 * The page of each step runs the step's tests in a real browser, and the solution passes them.
 *
 * @module-tag slow
 * @module-tag browser
 * @module-tag early
 */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { type Mutant, readMutants } from '#course/mutants.ts'
import { showsHarm } from '#course/runner/demos/harm.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { ONE_STEP_OF_EACH_LAB, sample } from '#testing/sampling.ts'
import { describeWith } from '#testing/tools.ts'
import { builtSite } from '../tests/built-site.ts'
import { type OpenSite, openSite } from '../tests/site-in-browser.ts'

/**
 * Runs the tests as soon as the page has its button, and stops the page at the verdict. Otherwise, each page would
 * first list its tests and afterwards start a cluster. That takes as long as the run, and `browsers.wire.test.ts` tests
 * both.
 */
const RUN_AT_ONCE = `globalThis.verdict = new Promise((resolve) => {
  let hasBegun = false
  new MutationObserver(() => {
    const text = document.querySelector('.verdict')?.textContent
    if (text === undefined) return
    if (!hasBegun) {
      hasBegun = true
      document.querySelector('#run').click()
    } else if (/^(Step|The tests could not run)/.test(text)) {
      stop()
      resolve(text)
    }
  }).observe(document, { childList: true, subtree: true })
})`

const all = readCatalog().flatMap(({ steps }) => steps.map(({ id }) => id))
const { mutants } = readMutants(repositoryRoot, readCatalog())
const chosen = sample(all, { of: 'steps', only: [...ONE_STEP_OF_EACH_LAB, '3.13'] })

describeWith(['chromium'], 'the page of a step', () => {
  let site: OpenSite
  beforeAll(async () => {
    site = await openSite(await builtSite())
    await site.page.setViewport({ width: 1280, height: 720 })
    await site.page.evaluateOnNewDocument(RUN_AT_ONCE)
  })
  afterAll(() => site?.close())

  async function verdictOf(step: string): Promise<unknown> {
    await site.open(`lab-${step}.html`)
    return site.page.evaluate('globalThis.verdict')
  }

  /** Stores the solutions of the open page's lab as the reader's work, perhaps with a mistake. */
  async function storeSolutions(lab: string, mutant?: Mutant): Promise<void> {
    const stubs = (await site.page.evaluate('kitLab.stubs')) as Record<string, string>
    const entries = Object.entries(stubs).map(([path, stub]) => {
      const solution = join(repositoryRoot, path.replace(`labs/${lab}/src`, `solutions/${lab}`))
      const ours = existsSync(solution) ? readFileSync(solution, 'utf8') : ''
      const text = mutant && solution === join(repositoryRoot, mutant.file) ? mutant.source : ours
      return [`kit.file.${path}`, JSON.stringify({ text, stub })]
    })
    await site.page.evaluate(`void Object.assign(localStorage, ${JSON.stringify(Object.fromEntries(entries))})`)
  }

  describe.each(readCatalog())('of lab $number', (lab) => {
    const { name, steps } = lab
    const ids = steps.map(({ id }) => id)
    let verdictOfStubs: unknown
    beforeAll(async () => {
      verdictOfStubs = await verdictOf(ids[0]!)
      await storeSolutions(name)
    })
    afterAll(() => site.page.evaluate('localStorage.clear()'))

    // The gate shows that all stubs fail. Here, it is enough that a page runs the stubs and not the solutions.
    it('is red with the stubs', () => expect(verdictOfStubs).toContain(`Step ${ids[0]}: not begun`))

    it.each(ids.filter((id) => chosen.includes(id)))('passes step %s with the solution', async (id) => {
      expect(await verdictOf(id)).toContain(`Step ${id} passes`)
    })

    const withHarm = steps.filter((step) => showsHarm(lab, step) && chosen.includes(step.id))
    it.each(withHarm)('shows the harm of the obvious code of $id', async ({ id }) => {
      await storeSolutions(
        name,
        mutants.find(({ step, changesDemo }) => step.id === id && changesDemo),
      )
      await verdictOf(id)
      expect(await site.page.$('.report .harm .run-harm')).not.toBeNull()
    })
  })
})
