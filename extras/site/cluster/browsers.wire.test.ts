/**
 * The playground in Chromium, Firefox and WebKit, with real keys and clicks: a guide's commands, and a link that
 * replays them.
 *
 * @module-tag slow
 * @module-tag browser
 */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { writeFiles } from '#kit/system/file-tree.ts'
import { BROWSERS } from '#testing/browsers.ts'
import { sample } from '#testing/sampling.ts'
import type { Tab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import { builtSite } from '../tests/built-site.ts'
import { editorIn } from '../tests/editor-in-browser.ts'

/** As in step 4.3, a pod loses its label, and leaves its ReplicaSet. */
const COMMANDS = [
  'kubectl create deployment web --image=web --replicas=3',
  'kubectl label $(kubectl get pod -l app=web -o name | head -1) app-',
  'kubectl get pods',
]

let folder: string
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'front-page-'))
  writeFiles(join(folder, 'site'), await builtSite())
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const sampledBrowsers = sample(BROWSERS, { of: 'browsers', only: ['Firefox'] }, ([name]) => name)

for (const [name, tools, openTab] of sampledBrowsers) {
  describeWith(tools, name, () => {
    let tab: Tab
    beforeAll(async () => {
      mkdirSync(join(folder, name))
      tab = await openTab(join(folder, name))
    })
    afterAll(() => tab?.close())

    const waitForText = (selector: string, wanted: string | RegExp) => editorIn(tab).waitForText(selector, wanted)
    const open = async (hash = '') => {
      await tab.goto('about:blank')
      await tab.goto(pathToFileURL(join(folder, 'site/playground.html')).href + hash)
      await waitForText('#picture', 'node-3')
    }
    const pause = async () => {
      await tab.click('#pause')
      await waitForText('#pause', 'Play')
    }
    const all = (selector: string, read: string) =>
      tab.evaluate<string[]>(`[...document.querySelectorAll('${selector}')].map((each) => each.${read})`)
    const stateOf = async () => ({
      pods: await all('.pod', 'title'),
      texts: await all('#time, #problem, .mark title', 'textContent'),
    })

    it('runs typed commands, and shares a link that replays to the same state', async () => {
      await open()
      const [create, label, list] = COMMANDS
      for (const [command, answer] of [
        [create, ['#picture', /web3 of 3 ready/]],
        [label, ['#timeline', /You changed pod web-.*created pod web-.*runs and is ready/]],
        [list, ['#terminal', /unlabeled\n.*(\nweb-\S+ +1\/1 +Running.*){4}/s]],
      ] as [string, [string, RegExp]][]) {
        // WebKit draws the page after each key, which takes long while the picture moves.
        await pause()
        await tab.click('#terminal textarea')
        await tab.type(command)
        await tab.press('Enter')
        await tab.click('[data-speed="10"]')
        await waitForText('#pause', 'Pause')
        await waitForText(...answer)
      }
      await pause()
      await tab.click('[data-id="nodes//node-3"]')
      await waitForText('#explanation', 'Cut off')
      await tab.click('#explanation [data-action*="cut-off"]')
      await waitForText('#picture', 'cut off')
      await tab.click('#share')
      await waitForText('#shared a', 'link')
      const [hash] = await all('#shared a', 'hash')
      const state = await stateOf()

      // With another digest of the journal, the page would show a problem.
      await open(hash)
      await expect.poll(stateOf).toEqual(state)
    })
  })
}
