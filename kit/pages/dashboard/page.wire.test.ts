/**
 * The dashboard's page in a real browser, with a cluster that is only a text: what it shows, what it asks for, and for whom it works.
 *
 * @module-tag slow
 * @module-tag browser
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type axe from 'axe-core'
import type { Browser, Page } from 'puppeteer-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { FINALIZER, URL_ANNOTATION } from '#controllers/given/cloud/finalizer.ts'
import { resources } from '#kit/api/resources.ts'
import { openBrowser } from '#testing/open-browser.ts'
import { describeWith } from '#testing/tools.ts'
import { renderJourney } from '../journey/render-journey.ts'
import { describeObjects } from '../picture/describe-objects.ts'
import type { OverviewPod } from '../picture/overview.ts'
import type { ClusterView, ComponentView } from './cluster-view.ts'
import type { Details, PageRequest } from './page-requests.ts'
import { renderDashboard } from './render-page.ts'
import { type DashboardServer, startDashboardServer } from './server.ts'

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js')
const HOSTILE = '<img src=x onerror=document.title=1>'

const pod: OverviewPod = { id: 'pods/default/web-1', kind: 'Pod', name: 'web-1', status: 'Pending', health: 'waiting' }
const scheduler: ComponentView = {
  name: 'kube-scheduler',
  program: 'kube-scheduler',
  restarts: 0,
  canBeKilled: true,
  health: 'healthy',
  state: 'running',
  says: 'leader',
  isLeader: true,
}
const first: ClusterView = {
  name: 'test',
  components: [scheduler],
  nodes: [{ name: 'node-1', status: 'Ready', machine: 'on', taints: [] }],
  pods: [pod],
  objects: [
    {
      id: 'deployments/default/web',
      kind: 'Deployment',
      name: 'web',
      status: '0 of 1 ready',
      health: 'waiting',
    },
  ],
  marks: [
    { number: 0, atMs: 0, by: 'kubelet-node-1', kind: 'warning', label: 'Failed', sentence: HOSTILE, about: pod.id },
  ],
  outages: [],
}
const details: Details = {
  text: `note: ${HOSTILE}`,
  events: [{ isWarning: true, reason: 'Failed', message: HOSTILE, count: 2 }],
  containers: ['web'],
}
const step = {
  by: 'etcd-1',
  kind: 'write' as const,
  label: 'store',
  startNs: 0n,
  endNs: 5n,
  byLearner: true,
  table: [
    ['member', 'after'],
    ['etcd-1', '1 ms'],
  ],
}
const journey = renderJourney('default/web-1', {
  steps: [
    { ...step, title: HOSTILE, text: HOSTILE },
    { ...step, by: 'kube-scheduler', label: 'bind', title: 'bound', table: undefined },
  ],
  components: ['etcd-1', 'kube-scheduler', 'kubelet-node-1'],
  node: 'node-1',
  summary: 'The pod has not arrived.',
  startNs: 0n,
  endNs: 10n,
})

describeWith(['chromium'], 'the page of the dashboard', () => {
  const profile = mkdtempSync(join(tmpdir(), 'dashboard-page-'))
  const asked: PageRequest[] = []
  let problems: string[]
  const listeners = new Set<() => void>()
  let view = first
  let replicas = 1
  let whyNoJourney: string | undefined
  /** The API server answers a question about an object when this is resolved. */
  let apiServer = Promise.resolve()
  let server: DashboardServer
  let browser: Browser
  let page: Page

  function change(next: Partial<ClusterView>): void {
    view = { ...view, ...next }
    for (const listener of listeners) listener()
  }

  beforeAll(async () => {
    server = await startDashboardServer({
      port: 0,
      page: renderDashboard('test'),
      view: () => view,
      onChange(listener) {
        listeners.add(listener)
        return () => listeners.delete(listener)
      },
      async answer(request) {
        asked.push(request)
        if (request.do === 'details') await apiServer
        if (request.do === 'scale') replicas = request.replicas
        return request.do === 'details' ? { ...details, replicas, whyNoJourney } : { text: HOSTILE }
      },
      journey: () => journey,
    })
    ;({ browser, page, problems } = await openBrowser(profile))
    await page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }])
    await page.goto(server.address)
  })
  afterAll(async () => {
    await browser?.close()
    await server?.stop()
    rmSync(profile, { recursive: true, force: true })
  })

  const text = (selector: string) => page.$eval(selector, (element) => element.textContent)

  async function violations(): Promise<string[]> {
    // The page's policy allows no other script element.
    await page.evaluate(readFileSync(AXE, 'utf8'))
    const results = await page.evaluate(() => (globalThis as unknown as { axe: typeof axe }).axe.run())
    return results.violations.map(({ id, nodes }) => `${id} ${nodes[0]!.html}`)
  }

  /** Waits for the answer, so that the next request cannot overtake this one. */
  async function press(label: string): Promise<void> {
    await page.locator(`#explanation button::-p-text(${label})`).click()
    await page.waitForSelector('#explanation [role="status"] > *')
  }

  it('follows the cluster', async () => {
    await page.waitForSelector('.stored .pod')
    change({ pods: [{ ...pod, node: 'node-1', status: 'Running', health: 'ready' }] })
    await page.waitForSelector('.node .pod.ready')
    change({ components: [{ ...scheduler, health: 'unhealthy', state: 'down', says: 'starting again' }] })
    await page.waitForSelector('.kube-scheduler .box.down')
    expect(await text('.kube-scheduler small')).toBe('starting again')
    change({ components: first.components })
    await page.waitForSelector('.kube-scheduler .box.running')
  })

  it('explains the container runtime, and links to a load balancer', async () => {
    const url = 'http://localhost:8080'
    const annotations = { [URL_ANNOTATION]: `javascript:alert(1) ${url} http://localhost:1@example.com` }
    const service = { metadata: { namespace: 'default', name: 'shop', finalizers: [FINALIZER], annotations } }
    const { balancers } = describeObjects((resource) => (resource === resources.services ? ([service] as never) : []))
    change({ balancers })
    await page.locator('.runtime').click()
    await page.waitForSelector('#explanation h2::-p-text(Container runtime)')
    await page.locator('.balancers .waiting').click()
    await page.waitForSelector('#explanation h2::-p-text(Load balancer of shop)')
    expect(await page.$$eval('#explanation a', (links) => links.map((link) => link.getAttribute('href')))).toEqual([
      url,
    ])
  })

  it("has the site's font", async () => {
    expect(await page.evaluate("document.fonts.load('1em Inter').then(({ length }) => length)")).toBe(1)
  })

  it('opens each of many workloads, names its namespace, and filters by it', async () => {
    const web = first.objects[0]!
    const others = [...'abcdefg'].map((name) => ({ ...web, id: `deployments/default/${name}`, name }))
    change({ objects: [web, ...others, { ...web, id: 'deployments/staging/web' }] })
    await page.locator('.stored ::-p-text(3 more)').click()
    expect(await text('.object span')).toBe('default/web')
    await page.locator('#explanation .objects li:nth-child(9) button').click()
    await page.waitForSelector('#explanation .namespace ::-p-text(staging)')
    await page.select('#namespace', 'staging')
    const shown = await page.$$eval('.object, .pod', (chips) => chips.map((chip) => chip.getAttribute('data-id')))
    expect(shown).toEqual(['deployments/staging/web'])
    await page.select('#namespace', '')
  })

  it('adds two replicas for a double click', async () => {
    await page.locator('#explanation button::-p-text(One more)').click({ count: 2 })
    await expect.poll(() => replicas).toBe(3)
    replicas = 1
    asked.length = 0
  })

  it('offers no journey if the cluster records none, and says why', async () => {
    whyNoJourney = 'This cluster records nothing.'
    await page.click('.pod')
    await page.waitForSelector('#explanation .facts ::-p-text(records nothing)')
    expect(await text('#explanation .actions')).toBe('LogDelete')
    whyNoJourney = undefined
  })

  it('shows what it knows of a pod while the API server is silent, and not the buttons of the last choice', async () => {
    await page.click('.kube-scheduler .box')
    let answer = () => {}
    apiServer = new Promise((resolve) => {
      answer = resolve
    })
    await page.click('.pod')
    expect(await text('#explanation')).toMatch(/web-1.*Waiting for the API server/)
    expect(await text('#explanation .actions')).toBe('')
    answer()
    await page.waitForSelector('#explanation button::-p-text(Delete)')
  })

  it('kills, scales, reads a log and deletes', async () => {
    await page.focus('.kube-scheduler .box')
    await page.keyboard.press('Enter')
    await press('Kill')
    expect(await text('#explanation [role="status"]')).toMatch(/^At \d\d:\d\d:\d\d: /)
    await page.click('.object')
    await press('One more')
    await page.click('.pod')
    await press('Delete')
    await press('Log')
    expect(await (await page.waitForSelector('.log'))!.evaluate((log) => log.textContent)).toBe(HOSTILE)
    const web = { resource: 'pods', namespace: 'default', name: 'web-1' }
    expect(asked.filter((request) => request.do !== 'details')).toEqual([
      { do: 'kill', component: 'kube-scheduler' },
      { do: 'scale', resource: 'deployments', namespace: 'default', name: 'web', replicas: 2 },
      { do: 'delete', ...web },
      { do: 'logs', ...web, container: 'web' },
    ])
  })

  it('shows text of the cluster as text', async () => {
    expect(await text('#explanation details pre')).toBe(`Warning Failed: ${HOSTILE} (2 times)`)
    for (const place of ['#happenings', '.chain', '#timeline']) expect(await text(place)).toContain(HOSTILE)
    expect(await page.$$('img')).toEqual([])
    expect(problems).toEqual([])
  })

  it("keeps a node's name in view when the node needs more room than the picture has", async () => {
    await page.setViewport({ width: 1280, height: 720 })
    const taints = Array.from({ length: 100 }, (_, at) => `example.com/taint-${at}:NoSchedule`)
    change({ nodes: [{ ...first.nodes[0]!, taints }] })
    await page.waitForSelector('.taints span')
    await page.$eval('[data-stays]', (pane) => pane.scrollTo(0, 0))
    const isInView = async (selector: string) => (await page.$(selector))!.isIntersectingViewport({ threshold: 0.9 })
    expect([await isInView('.node .title'), await isInView('.taints :last-child')]).toEqual([true, false])
    change({ nodes: first.nodes })
  })

  it.each(['light', 'dark'])('is accessible in %s colours, and fits a phone', async (scheme) => {
    await page.emulateMediaFeatures([
      { name: 'prefers-color-scheme', value: scheme },
      { name: 'prefers-reduced-motion', value: 'reduce' },
    ])
    await page.setViewport({ width: scheme === 'light' ? 1920 : 390, height: 900 })
    expect(await violations()).toEqual([])
    expect(await page.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true)
  })

  it('leads to the journey of a pod, which is accessible, too', async () => {
    const link = await page.$eval('#explanation .actions a', (element) => (element as unknown as { href: string }).href)
    await page.goto(link)
    expect(await text('#steps li > div')).toContain(`${HOSTILE} your code`)
    expect(await violations()).toEqual([])
    await page.waitForSelector('.stored .pod')
    await page.click('#replay')
    await page.waitForSelector('.node .pod')
    expect(await text('#steps [aria-current] b')).toBe('bound')
    await page.click('#back')
    await page.waitForSelector('.stored .pod')
    expect(problems).toEqual([])
  })
})
