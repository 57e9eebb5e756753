/** The search on the real book, with error messages from public reports and with typing mistakes. */
import { readFileSync } from 'node:fs'
import { load } from 'js-yaml'
import { describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readBook } from '../guides/book.ts'
import { readGuidePages } from '../guides/guide-pages.ts'
import { wordsOf } from '../words.ts'
import { createSearch } from './find-sections.ts'
import { searchedSections } from './search-data.ts'

interface Report {
  readonly message: string
  readonly answers?: readonly string[]
}

const fixture = readFileSync(new URL('./pasted-messages.fixture.yaml', import.meta.url), 'utf8')
const reports = Object.values(load(fixture) as Record<string, Report[]>).flat()
const pages = readGuidePages(root)
const sections = searchedSections(readBook(root, readCatalog(), pages), pages)
const search = createSearch(sections)
const linksFor = (query: string) => search(query).hits.map(({ link }) => link.replace(/\?[^#]*/, ''))

const SETTINGS = ['read-settings.html#variables-volumes-and-subpath']
const EXPLAINED: Report[] = [
  ...reports.filter(({ answers }) => answers),
  { message: 'etcdserver: leader changed', answers: ['read-1.3.html#slow-disks-and-timeouts'] },
  { message: 'configmap "app-config" not found', answers: SETTINGS },
  { message: 'Error: secret "db-pass" not found', answers: SETTINGS },
  { message: 'err="secret \\"db-pass\\" not found" pod="shop/web-1"', answers: SETTINGS },
  { message: 'web-7d9c5-x2k4p   0/1   Pending   0   5m', answers: ['read-3.7.html#when-no-node-fits'] },
  {
    message: 'back-off 5m0s restarting failed container=web pod=web-6d4_default(abc)',
    answers: ['read-5.4.html#54-crashloopbackoff-and-restart-delay'],
  },
  {
    message: 'Warning NodeNotReady 5m node-controller Node is not ready',
    answers: ['read-4.6.html#from-notready-to-a-new-pod'],
  },
]
const UNEXPLAINED = [
  ...reports.filter(({ answers }) => !answers).map(({ message }) => message),
  'Error: failed to start container "web": Error response from daemon: context deadline exceeded',
  'no objects passed to create',
  'too many open files',
  'Unable to connect to the server: net/http: TLS handshake timeout',
  'Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress',
  "TypeError: Cannot read properties of undefined (reading 'map')",
  'Error: INSTALLATION FAILED: cannot re-use a name that is still in use',
  'error: error parsing deploy.yaml: error converting YAML to JSON: yaml: line 12: did not find expected key',
]

describe('a pasted message', () => {
  it.each(EXPLAINED)('has its explanation among the first three hits: $message', ({ message, answers }) => {
    expect(search(message).isFound).toBe(true)
    const firstThree = linksFor(message).slice(0, 3)
    expect(firstThree).toEqual(expect.arrayContaining([expect.toBeOneOf([...answers!])]))
  })

  it.each(UNEXPLAINED)('is said to be missing if the book does not explain it: %s', (message) => {
    expect(search(message).isFound).toBe(false)
  })

  it('is not taken for a failed probe if it is the row of a ready pod', () => {
    const isAboutProbe = (row: string) => search(row).hits[0]!.heading.includes('Readiness probe failed')
    expect(['shop-1 0/1 Running 0 6m', 'shop-1 1/1 Running 0 6m'].map(isAboutProbe)).toEqual([true, false])
  })

  it('is found if it is any message of the index, with other names in it', () => {
    const phrases = sections.flatMap(({ messages = [], link }) => messages.map((phrase) => ({ phrase, link })))
    const missed = phrases.filter(({ phrase, link }) => {
      const pasted = `Error from my-tool: ${phrase.replaceAll('…', 'my-app')}`
      return !linksFor(pasted)
        .slice(0, 3)
        .includes(link.replace(/\?[^#]*/, ''))
    })
    expect(phrases.length).toBeGreaterThan(100)
    expect(missed).toEqual([])
  })
})

it.each([
  ['lable', 'label'],
  ['lables', 'labels'],
  ['kubelte', 'kubelet'],
  ['ndoe', 'node'],
  ['ectd', 'etcd'],
  ['porbe', 'probe'],
  ['tiant', 'taint'],
  ['pdo', 'pod'],
  ['kubelete', 'kubelet'],
  ['kubeproxy', 'kube proxy'],
  ['shedule', 'schedule'],
  ['tolleration', 'toleration'],
])('suggests for "%s" the spelling "%s"', (typed, term) => {
  expect(search(typed).suggestion).toBe(term)
})

it('finds the section of each heading among the first three', () => {
  const headings = new Set(sections.map(({ heading }) => heading))
  const isFound = (heading: string) => {
    const { hits, isFound } = search(heading)
    return isFound && hits.slice(0, 3).some((hit) => wordsOf(hit.heading).join() === wordsOf(heading).join())
  }
  expect(headings.size).toBeGreaterThan(300)
  expect([...headings].filter((heading) => !isFound(heading))).toEqual([])
})

it.each([
  ['pod is not ready', 'read-probes.html'],
  ['raft election timeout ticks', 'read-1.1.html'],
  ['liveness probe timeout restart', 'read-probes.html'],
  ['crash loop back off', 'read-5.4.html'],
  ['How to restart k8s pods', 'read-releases.html'],
  ['Add a new etcd member to the cluster?', 'read-1.13.html'],
])('finds "%s" in %s among the first three', (query, page) => {
  expect(search(query).isFound).toBe(true)
  expect(linksFor(query).slice(0, 3).join(' ')).toContain(page)
})

it('finds the chapter of each step by its number', () => {
  const ids = readCatalog().flatMap(({ steps }) => steps.map(({ id }) => id))
  expect(ids.filter((id) => !linksFor(id)[0]?.startsWith(`read-${id}.html`))).toEqual([])
  expect(linksFor('step 3.3')[1]).toMatch(/^lab-3\.3\.html/)
})
