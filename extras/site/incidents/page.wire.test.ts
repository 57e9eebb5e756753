/**
 * Plays three incidents in a real browser, with keys and clicks, and replays what the page has downloaded.
 *
 * @module-tag slow
 * @module-tag browser
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'puppeteer-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { check } from '#incidents/check.ts'
import { readSolution } from '#incidents/components/read-bug.ts'
import { type HandIn, parseHandIn, seedOf } from '#incidents/hand-in.ts'
import { kitVersion } from '#incidents/kit-version.ts'
import { INCIDENTS } from '#incidents/list.ts'
import { scenarioOf, seedFor } from '#incidents/start.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { describeWith } from '#testing/tools.ts'
import { builtSite } from '../tests/built-site.ts'
import { type OpenSite, openSite } from '../tests/site-in-browser.ts'

/** Each check of the ticket plays a release and a drain, which takes minutes on a busy machine. */
const TWO_CHECKS = { timeout: 600_000 }

describeWith(['chromium'], 'the page of an incident', () => {
  let site: OpenSite
  let page: Page
  beforeAll(async () => {
    site = await openSite(await builtSite())
    page = site.page
    await page.setViewport({ width: 1280, height: 720 })
  })
  afterAll(() => site?.close())

  const textIn = (selector: string) => page.$eval(selector, (element) => element.textContent)
  const waitForText = (selector: string, words: string) =>
    page.waitForFunction(`document.querySelector('${selector}')?.textContent.includes(${JSON.stringify(words)})`, {
      polling: 100,
    })
  async function run(line: string): Promise<void> {
    await page.focus('#terminal textarea')
    await page.keyboard.type(`${line}\n`)
  }
  async function download(id: string): Promise<HandIn> {
    const file = join(site.downloads, `incident-${id}.json`)
    await page.locator('#more summary').click()
    await page.locator('#download').click()
    await expect.poll(() => existsSync(file)).toBe(true)
    return parseHandIn(JSON.parse(readFileSync(file, 'utf8')))
  }

  it('keeps the cause secret, survives a reload, and hands in what passes elsewhere', async () => {
    const incident = INCIDENTS[0]!
    const { repairs } = scenarioOf(incident, seedOf('anna')).scenario
    await site.open('incident-1.html#seed=anna')
    await waitForText('#traffic', '20 of 20 fail')
    await run('kubectl get pods')
    await waitForText('#terminal', 'Pending')
    expect(await textIn('#picture')).not.toContain('NoSchedule')
    await page.locator('#hint').click()
    await waitForText('#hints', 'Hint 1 of 3')
    await page.locator('#picture .node').click()
    await page.waitForSelector('#side.behind')
    await run('npm run incident -- check')
    await waitForText('#verdict', 'Not solved yet')
    expect(await page.$('#side.behind')).toBeNull()
    expect(await textIn('#debrief')).toBe('')

    await run(Object.values(repairs)[0]!)
    await waitForText('#verdict.stale', 'The cluster has changed since')
    await waitForText('#traffic', ': 0 of')
    await page.reload()
    await waitForText('#traffic', ': 0 of')
    expect(await textIn('#hints')).toContain('Hint 1 of 3')
    await page.locator('#check').click()
    await waitForText('#verdict', 'Solved.')
    expect(await textIn('#debrief')).toMatch(/The cause.*begin to fail.*You change.*stop failing/s)
    await waitForText('#picture', 'NoSchedule')
    await page.waitForSelector('#debrief a[href^="lab-3."]')
    await page.waitForSelector('#verdict a[href="incident-2.html"]')
    await page.waitForSelector('#contents a.passed[href="incident-1.html"]')

    const { seed, moves, kitVersion: version } = await download(incident.id)
    expect(version).toBe(kitVersion(root))
    expect(seed).toBe(seedOf('anna'))
    expect(await check(incident, seed, moves)).toEqual({ solved: true, problems: [] })
    await site.open('incidents.html')
    await page.waitForSelector('table a.passed[href="incident-1.html"]')
    await site.open('incident-1.html#seed=2')
    await waitForText('#other-seeds', 'another seed: anna')
    expect(site.problems).toEqual([])
  })

  it('keeps a move made in a pause, whatever an idle tab, a reload and a new start do', async () => {
    await site.open('incident-2.html#seed=2')
    const idle = await page.browser().newPage()
    await idle.goto(page.url())
    await idle.waitForSelector('#traffic b')
    await page.bringToFront()
    await page.waitForSelector('#traffic b')
    await page.click('#pause')
    await run('kubectl create configmap mine')
    await waitForText('#terminal', 'mine created')
    await idle.bringToFront()
    await idle.waitForSelector('#terminal ::-p-text(has changed in another tab)')
    await idle.close()
    await page.click('#reset')
    await page.reload()
    await page.locator('#versions > summary').click()
    await page.click('#versions .restore')
    await run('kubectl get configmap mine -o name')
    await waitForText('#terminal', 'configmap/mine')
  })

  it('keeps no copy of the cluster when a file is rewritten, but the last three texts of the file', async () => {
    await site.open('incident-3.html#seed=3')
    await run(`for n in 1 2 3 4 5 6; do echo "$n ${'x'.repeat(40)} $n" > pods.yaml; echo "wrote $n"; done`)
    await waitForText('#terminal', 'wrote 6')
    expect(await textIn('#terminal')).not.toContain('previous moves')
    await waitForText('#versions > summary', 'Earlier versions (3)')
    await page.locator('#versions > summary').click()
    await page.click('#versions .restore')
    await run('cat pods.yaml')
    await waitForText('#terminal', 'xx 5')
  })

  it('applies the file of the editor in a ticket, keeps it, and tells the second half', {
    ...TWO_CHECKS,
    tags: 'not-sampled',
  }, async () => {
    const { debrief, repairs } = scenarioOf(INCIDENTS[18]!, seedOf('anna')).scenario
    const [apply, wait, , change, restart] = Object.values(repairs)[0]!.split('\n')
    await site.open('incident-19.html#seed=anna')
    await waitForText('#report', 'Good morning')
    await run('kubectl create namespace socks --dry-run=client -o yaml > shop.yaml')
    await waitForText('#manifest-pane', 'name: socks')
    await page.reload()
    await waitForText('#manifest-pane', 'name: socks')

    await page.focus('#manifest-pane .cm-content')
    await page.keyboard.down('Control')
    await page.keyboard.press('a')
    await page.keyboard.up('Control')
    await page.keyboard.sendCharacter(debrief.manifest!)
    await page.locator('[data-speed="10"]').click()
    await run(`${apply} && ${wait}`)
    await waitForText('#terminal', 'successfully rolled out')
    await waitForText('#traffic', ': 0 of')
    await page.locator('#check').click()
    await waitForText('#verdict', 'The first half is done')
    await run(`${change} && ${restart}`)
    await waitForText('#terminal', 'restarted')
    await page.locator('#check').click()
    await waitForText('#verdict', 'Solved.')
    expect(site.problems).toEqual([])
  })

  it('lets the player mend a copy of a component, and leaves the labs alone', async () => {
    const incident = INCIDENTS[12]!
    const path = '03-scheduler/filters/taints.ts'
    await site.open(`incident-13.html#seed=${seedFor(incident, 'soft-taint')}`)
    await waitForText('#traffic', '20 of 20 fail')
    await page.locator('#open-code').click()
    expect(await page.$('#code-copy .cm-editor')).toBeNull()
    await page.focus('#code-component')
    await page.keyboard.type('kube-s')
    await page.type('#code-search', 'effect !== undefined')
    await waitForText('#code-file', 'filters/taints.ts')
    await page.focus('#code-copy .cm-content')
    await page.keyboard.down('Shift')
    await page.keyboard.press('End')
    await page.keyboard.up('Shift')
    await page.keyboard.type("({ effect }) => effect === 'NoSchedule',")
    const boxOf = async (selector: string) => (await (await page.$(selector))!.boundingBox())!
    const terminal = await boxOf('#terminal')
    expect((await boxOf('#code-copy')).x).toBeGreaterThan(terminal.x + terminal.width)
    // The scenario has no NoExecute taint. The tests of the step have one, and the checker runs them.
    await page.locator('#check').click()
    await waitForText('#verdict', 'fails the tests of step 3.4')
    await page.focus('#code-copy .cm-content')
    await page.keyboard.press('ArrowLeft')
    await page.keyboard.type(" || effect === 'NoExecute'")
    await page.locator('#run-code').click()
    await waitForText('#traffic', ': 0 of')
    await page.locator('#check').click()
    await waitForText('#verdict', 'Solved.')
    expect(await textIn('#debrief')).toMatch(/toleratesTaints.*begin to fail.*- effect !== undefined/s)
    expect((await download(incident.id)).code).toEqual({ [path]: readSolution(root, path) })
    expect(await page.evaluate('Object.keys(localStorage).filter((key) => key.startsWith("kit.file.labs/"))')).toEqual(
      [],
    )
    expect(site.problems).toEqual([])
  })
})
