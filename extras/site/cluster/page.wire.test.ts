/**
 * The cluster of the playground in a real browser.
 *
 * @module-tag slow
 * @module-tag browser
 * @module-tag early
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'puppeteer-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { describeWith } from '#testing/tools.ts'
import { builtSite } from '../tests/built-site.ts'
import { type OpenSite, openSite } from '../tests/site-in-browser.ts'

const HOSTILE = '<img src=x onerror=document.title=1>'

describeWith(['chromium'], 'a page', () => {
  let site: OpenSite
  let page: Page
  beforeAll(async () => {
    site = await openSite(await builtSite())
    page = site.page
    // Without a graphics card, the moving dots take more processor time than all else. One test looks at them.
    await setMotion('reduce')
  })
  afterAll(() => site?.close())

  const setMotion = (value: string) => page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value }])
  const textOf = (selector: string) => page.$eval(selector, (element) => element.textContent)
  const waitForText = (selector: string, words: string) =>
    page.waitForFunction(`document.querySelector('${selector}')?.textContent.includes(${JSON.stringify(words)})`, {
      polling: 100,
    })
  const press = (label: string) => page.locator(`#explanation button::-p-text(${label})`).click()
  const type = async (text: string) => {
    await page.focus('#terminal textarea')
    await page.keyboard.type(text)
  }
  const openCluster = async (hash = '') => {
    await page.setViewport({ width: 1280, height: 720 })
    await page.goto('about:blank')
    await site.open(`playground.html${hash}`)
    await page.waitForSelector('#picture .node')
  }
  const hurry = () => page.click('[data-speed="60"]')
  const pods = () => page.$$eval('#picture .pod', (all) => all.map((pod) => pod.getAttribute('title')))

  it('leads through the tour, to the first lesson', async () => {
    const next = () => page.click('#side .tour-card [data-tour="1"]')
    const doTask = async () => {
      await page.locator('[data-tour="task"]').click()
      await page.waitForSelector('.said:not(:empty)')
      await hurry()
      await page.waitForSelector('.said.done')
    }
    await openCluster()
    await page.click('[data-tour="1"]')
    await doTask()
    expect(await pods()).toHaveLength(6)
    await next()
    await waitForText('#side', 'You scaled Deployment hello from 3 to 5')
    await next()
    await doTask()
    await waitForText('#side', 'You deleted pod')
    await next()
    await doTask()
    await page.waitForSelector('#side .chain')
    expect(await textOf('#side .chain')).toMatch(/You switched node-\d off.*NotReady.*tainted.*evicted.*created.*bound/)
    // The whole picture is in view.
    expect(await page.$eval('[data-stays]', (pane) => pane.scrollHeight - pane.clientHeight)).toBe(0)
    await next()
    await doTask()
    await waitForText('#picture', 'no quorum')
    await waitForText('#terminal', 'Error from server')
    await next()
    await doTask()
    expect(await textOf('#side')).toMatch(/hello-\S+ on node-\d answers, at 10\.244\.\d\.\d+:8080.*-j DNAT/)
    await type('kubectl delete service hello\n')
    await waitForText('#terminal', 'service "hello" deleted from default namespace')
    await page.click('[data-tour="task"]')
    await page.waitForSelector('[data-tour="fresh"]')
    expect(await textOf('.tour-card [role="status"]')).toMatch(/^There is no Service (?!.*Send more)/)
    await next()
    await page.waitForSelector('.verdicts .rejected a[href^="lab-3.4.html"]')
    await Promise.all([page.waitForNavigation(), page.click('#side a.begin')])
    expect(page.url()).toMatch(/scheduler-1\.html$/)
    expect(await page.title()).toContain('Brain & Muscle')
    expect(site.problems).toEqual([])
  })

  it('lets the last card of the tour wait until the pods of the failed node are replaced', {
    tags: 'not-sampled',
  }, async () => {
    const next = () => page.click('#side .tour-card [data-tour="1"]')
    await openCluster()
    await page.click('#start-tour')
    for (let card = 1; card < 4; card++) await next()
    await page.locator('[data-tour="task"]').click()
    const failed = await (await page.waitForSelector('.node.off .title b'))!.evaluate((name) => name.textContent)
    for (let card = 4; card < 7; card++) await next()
    await page.waitForSelector('#side .verdicts')
    expect(await textOf('#side .verdicts .rejected b')).toBe(failed)
  })

  it('keeps its card over a reload, says what blocks the tour, and goes on with a fresh cluster', {
    tags: 'not-sampled',
  }, async () => {
    await openCluster()
    await page.click('#start-tour')
    await page.locator('[data-id="component/kube-scheduler"]').click()
    await press('Stop it')
    await page.waitForSelector('.kube-scheduler .box.down')
    await page.click('#start-tour')
    await page.locator('[data-tour="task"]').click()
    await waitForText('.tour-card', 'the scheduler, which is down')
    await page.reload()
    await waitForText('.tour-card', 'the scheduler, which is down')
    await page.locator('[data-tour="fresh"]').click()
    await page.waitForSelector('.kube-scheduler .box.running')
    await page.waitForSelector('[data-tour="task"]')
  })

  it('shows each row of a wide table in one line', async () => {
    await openCluster()
    await type('kubectl get pods -A -o wide\n')
    const table = await page.waitForSelector('#terminal .table')
    const lines = await table!.evaluate((span) => new Set([...span.getClientRects()].map(({ top }) => top)).size)
    expect(lines).toBe((await textOf('#terminal .table'))!.trim().split('\n').length)
  })

  it('interrupts with Ctrl and the key of C, also if that types a capital or a Cyrillic letter', async () => {
    await openCluster()
    for (const [key, kind, heading] of [
      ['C', 'pods', 'READY'],
      ['с', 'nodes', 'ROLES'],
    ] as const) {
      await type(`kubectl get ${kind} --watch\n`)
      await waitForText('#terminal .output', heading)
      const event = JSON.stringify({ key, code: 'KeyC', ctrlKey: true })
      await page.evaluate(
        `document.querySelector('#terminal textarea').dispatchEvent(new KeyboardEvent('keydown', ${event}))`,
      )
      await page.waitForSelector('#terminal:not(.busy) .output[translate=no]')
    }
  })

  it('keeps the cluster and the history over a reload, and brings it back after a new cluster', async () => {
    await openCluster()
    await type('echo kept-text > my.txt; k delete pod client --wait=false && k apply -f cron-job.yaml\n')
    await waitForText('#picture', 'CronJob')
    await page.waitForFunction("Object.values(sessionStorage).join().includes('CronJob')")
    await page.reload()
    await waitForText('#picture', 'CronJob')
    await type('nonsense')
    await page.keyboard.down('Control')
    await page.keyboard.press('u')
    await page.keyboard.press('r')
    await page.keyboard.up('Control')
    expect(await page.$eval('#terminal textarea', (input) => input.value)).toContain('cron-job.yaml')
    await page.$eval('#terminal textarea', (input) => input.setRangeText('', 0, input.value.length))
    await page.click('#new-cluster')
    await page.waitForSelector('[data-id^="cronjobs/"]', { hidden: true })
    await page.click('#break-it')
    await page.waitForSelector('.node.off')
    await page.click('#versions > summary')
    await page.click('#versions .restore')
    await page.waitForSelector('[data-id^="cronjobs/"]')
    await type('echo "has $(cat my.txt)"\n')
    await waitForText('#terminal', 'has kept-text')
  })

  it('goes back and forth by a write', async () => {
    await openCluster()
    await page.click('[data-id="nodes//node-3"]')
    await press('Cut off')
    await page.waitForSelector('.node.cut-off')
    await page.click('#back')
    await page.waitForSelector('.node.cut-off', { hidden: true })
    await page.click('#next-write')
    await page.waitForSelector('.node.cut-off')
    // A move in the past replaces what came after it.
    await page.click('#back')
    await page.waitForSelector('.node.cut-off', { hidden: true })
    await setMotion('no-preference')
    const traveller = page.waitForSelector('.travellers i')
    await type('kubectl cordon node-1\n')
    await traveller
    await setMotion('reduce')
    await waitForText('#picture', 'cordoned')
    expect(await page.$$('.node.cut-off, .mark.fault')).toEqual([])
  })

  it('runs every example that it offers, starts the Job of a CronJob, and collects an orphaned pod', {
    tags: 'not-sampled',
  }, async () => {
    await openCluster()
    const offered = await page.$$eval('#manifests option', (all) => all.map(({ value }) => value).filter(Boolean))
    const webhook = 'kit/examples/webhook.yaml'
    expect(offered).toEqual(expect.arrayContaining(['kit/examples/stateful-set.yaml', webhook]))
    const files = offered.filter((path) => path !== webhook).map((path) => `-f ${path}`)
    await type('')
    // As if it was pasted.
    await page.keyboard.sendCharacter(`kubectl apply ${files.join(' ')}`)
    await type('\n')
    await waitForText('#terminal', 'statefulset.apps/counter created')
    const owner = '[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"gone","uid":"gone"}]'
    await page.keyboard.sendCharacter(`kubectl patch pod client -p '{"metadata":{"ownerReferences":${owner}}}'`)
    await type('\n')
    await page.click('[data-speed="60"]')
    await page.waitForSelector('[data-id="pods/default/client"]', { hidden: true })
    await page.waitForSelector('[data-id="pods/default/counter-1"].ready')
    await page.waitForSelector('[data-id^="pods/default/hello-cron-"]')
    await page.click('#pause')
    // It refuses new objects, so it comes last.
    await page.focus('#manifests')
    await page.keyboard.press('End')
    await page.keyboard.press('Enter')
    await waitForText('#terminal', 'validatingwebhookconfiguration')
    const errors = await page.$$eval('#terminal .stderr', (all) => all.map((error) => error.textContent!))
    expect(errors.filter((error) => !error.startsWith('Warning'))).toEqual([])
    expect(await textOf('#problem')).toBe('')
  })

  it('sums up many pods', { tags: 'not-sampled' }, async () => {
    await openCluster()
    await type('kubectl cordon node-2 node-3 && kubectl scale deployment hello --replicas=52\n')
    await page.click('[data-speed="60"]')
    await waitForText('#picture', '52 of 52 ready')
    expect(await textOf('.node .sum')).toMatch(/^(49|5\d)Running$/)
    expect((await pods()).length).toBeLessThan(5)
  })

  it('leads from each write behind a pod to its step and to its function', async () => {
    await openCluster()
    await page.click('.pod[data-id*="hello"]')
    await page.waitForSelector('.chain')
    const links = await page.$$eval('.chain a', (all) => all.map((link) => link.getAttribute('href')!))
    expect(links.map((link) => link.replace(/\.\d+\.html(#open=labs\/.*\.ts)?/, ''))).toEqual([
      'lab-4',
      'lab-4:newReplicaSetSize',
      'lab-4',
      'lab-4:reconcileReplicaSet',
      'lab-3',
      'lab-3:schedulePod',
      'lab-5',
      'lab-5:computePodActions',
    ])
    await page.goto('about:blank')
    await site.open(links[5]!)
    await waitForText('.cm-content', 'function schedulePod')
  })

  it('runs the small cluster, and shares a moment of it', async () => {
    await openCluster()
    await page.focus('#size')
    await page.keyboard.press('ArrowDown')
    await waitForText('#picture', 'ReplicaSetweb3 of 3 ready')
    await hurry()
    await type('kubectl scale replicaset web --replicas=4 && sleep 3 && kubectl get pods\n')
    await expect.poll(() => textOf('#terminal')).toMatch(/(web-\S+ +1\/1 +Running.*\n){4}/)
    await page.click('[data-id="services/default/web"]')
    await press('Request from node-1')
    await waitForText('#explanation', 'answers, at')
    await page.click('#share')
    const hash = await (await page.waitForSelector('#shared a'))!.evaluate((link) => link.hash)
    await page.click('#new-cluster')
    expect(await textOf('#shared')).toBe('')
    await openCluster(hash)
    expect(await pods()).toHaveLength(4)
    expect(await textOf('#problem')).toBe('')
    expect(site.problems).toEqual([])
  })

  it('has a terminal with completion, history, here-documents and an editor, and shows text as text', async () => {
    await openCluster()
    await page.click('[data-id="component/kube-scheduler"]')
    await press('Stop it')
    await page.waitForSelector('.kube-scheduler .down')
    const metadata = JSON.stringify({ name: 'later', annotations: { note: HOSTILE } })
    await type(`kubectl apply -f - <<EOF\n{apiVersion: v1, kind: Pod, metadata: ${metadata},\n`)
    await type('spec: {containers: [{name: a, image: web}]}}\nEOF\n')
    await page.locator('.stored .pod').click()
    await waitForText('#explanation', 'onerror')
    expect(await page.$$('#cluster img')).toEqual([])

    await type('kubectl edit service hel')
    await page.keyboard.press('Tab')
    await page.waitForFunction("document.querySelector('#terminal textarea').value.endsWith('hello ')")
    await type('\n')
    const area = (await page.waitForSelector('dialog textarea'))!
    // The script only selects the word. Keys replace it.
    await area.evaluate((text) => {
      const at = text.value.indexOf('targetPort: http') + 'targetPort: '.length
      text.setSelectionRange(at, at + 'http'.length)
    })
    await page.keyboard.type('81')
    expect(await page.evaluate("dispatchEvent(new Event('beforeunload', { cancelable: true }))")).toBe(false)
    // iOS does not ask.
    const drafts = "Object.entries(localStorage).filter(([key]) => key.includes('/kubectl-edit-')).join()"
    expect(await page.evaluate(drafts)).toContain('targetPort: 81')
    await page.click('dialog .begin')
    await waitForText('#terminal', 'service/hello edited')
    expect(await page.evaluate(drafts)).toBe('')
    await page.click('[data-id="services/default/hello"]')
    await expect
      .poll(async () => {
        await press('Request from node-1')
        return textOf('#explanation')
      })
      .toContain('Nothing listens on this port')
    await type('')
    await page.keyboard.press('ArrowUp')
    expect(await page.$eval('#terminal textarea', (input) => input.value)).toBe('kubectl edit service hello ')
    await page.keyboard.press('ArrowDown')
    await type('echo mine > hello.yaml\n')
    await waitForText('#terminal', '"rm hello.yaml" brings the original back')
    await type('rm hello.yaml\n')
    await waitForText('#terminal', 'hello.yaml has its original text again')
    expect(await page.evaluate('Object.keys(localStorage).join()')).not.toContain('hello.yaml')
    expect(site.problems).toEqual([])
  })

  /** Starts the cluster with one changed file. */
  const startWith = async (lab: string, file: string, change: (solution: string) => string) => {
    const text = change(readFileSync(join(repositoryRoot, 'solutions', lab, file), 'utf8'))
    await site.clearStorage()
    await page.evaluate(
      `localStorage.setItem('kit.file.labs/${lab}/src/${file}', ${JSON.stringify(JSON.stringify({ text, stub: '' }))})`,
    )
    await openCluster('#run')
    await page.evaluate('localStorage.clear()')
  }

  it('stores nothing without one member, if a majority means all to the written code', async () => {
    await startWith('01-etcd-raft', 'raft/commit.ts', (text) =>
      text.replace('Math.floor(descending.length / 2)', 'descending.length - 1'),
    )
    await page.click('.member:not(.leader)')
    await press('Stop it')
    await hurry()
    await waitForText('#problem', 'so nothing can be stored')
    expect(site.problems).toEqual([])
  })

  it('says which member fails when the written code breaks Raft, and why', async () => {
    await startWith('01-etcd-raft', 'raft/commit.ts', (text) =>
      text.replace('Math.min(leaderCommit, lastConfirmed)', 'leaderCommit + 1'),
    )
    await waitForText('#problem', "Raft's safety is broken: the commit index is")
    expect(site.problems).toEqual([])
  })

  it('shows what the written code throws, with file and line', async () => {
    await startWith('03-scheduler', 'scheduling-cycle.ts', (text) =>
      text.replace('  const [only, ...others]', "  throw new Error('my mistake')\n$&"),
    )
    expect(await textOf('#problem')).toMatch(/my mistake.*labs\/03-scheduler\/src\/scheduling-cycle\.ts:27/)
  })

  it('runs a written small component in the small cluster, and shows what a loop of it throws', async () => {
    await startWith(
      '03-scheduler',
      'small-scheduler.ts',
      () => `export async function runScheduler() {
      void Promise.reject(new Error('my mistake'))
      await new Promise(() => {})
    }`,
    )
    await waitForText('#problem', 'my mistake')
    expect(await textOf('#problem a')).toBe('labs/03-scheduler/src/small-scheduler.ts:2')
    expect(await page.$$('.stored .pod')).toHaveLength(3)
  })

  it('shows an invariant that the written code breaks', async () => {
    await startWith('03-scheduler', 'scheduling-cycle.ts', (text) =>
      text.replace('  const [only, ...others]', "  return { scheduled: true, nodeName: 'node-1' }\n$&"),
    )
    await hurry()
    await type('kubectl taint node node-1 a=b:NoSchedule && sleep 2 && kubectl run late --image=web\n')
    await waitForText('#problem', 'A rule was broken')
    expect(await textOf('#problem')).toContain('node-1')
  })
})
