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
import { entriesFor } from './messages.ts'
import { searchedSections } from './search-data.ts'
import { isEntry, type Section } from './sections.ts'

interface Report {
  readonly message: string
  readonly answers: readonly string[]
}

const fixture = readFileSync(new URL('./pasted-messages.fixture.yaml', import.meta.url), 'utf8')
const reports = Object.values(load(fixture) as Record<string, Report[]>).flat()
const pages = readGuidePages(root)
const sections = searchedSections(readBook(root, readCatalog(), pages), pages)
const search = createSearch(sections)
const placeOf = (link: string) => link.replace(/\?[^#]*/, '')
const linksFor = (query: string) => hitsFor(query).map(({ link }) => placeOf(link))

function hitsFor(query: string) {
  const { entries, passages } = search(query)
  return [...entries, ...passages]
}

const SETTINGS = ['read-settings.html#variables-volumes-and-subpath']
const EXPLAINED: Report[] = [
  ...reports,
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

describe('a pasted message', () => {
  it.each(EXPLAINED)('has its explanation among the first three hits: $message', ({ message, answers }) => {
    const firstThree = linksFor(message).slice(0, 3)
    expect(firstThree).toEqual(expect.arrayContaining([expect.toBeOneOf([...answers])]))
  })

  it('is not taken for a failed probe if it is the row of a ready pod', () => {
    const isAboutProbe = (row: string) =>
      entriesFor(row, sections).some(({ section }) => section.heading.includes('Readiness probe failed'))
    expect(['shop-1 0/1 Running 0 6m', 'shop-1 1/1 Running 0 6m'].map(isAboutProbe)).toEqual([true, false])
  })

  it('is found if it is any message of the index, with other names in it', () => {
    const phrases = sections.flatMap(({ messages = [], link }) => messages.map((phrase) => ({ phrase, link })))
    const missed = phrases.filter(({ phrase, link }) => {
      const pasted = `Error from my-tool: ${phrase.replaceAll('…', 'my-app')}`
      return !linksFor(pasted).slice(0, 3).includes(placeOf(link))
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
  ['kubellet', 'kubelet'],
  ['kubeproxy', 'kube proxy'],
  ['shedule', 'schedule'],
  ['tolleration', 'toleration'],
])('suggests for "%s" the spelling "%s"', (typed, term) => {
  expect(search(typed).suggestion).toBe(term)
})

it('finds each heading first in its list, unless an entry leads to it', () => {
  const keyOf = (heading: string) => wordsOf(heading).join()
  const byHeading = Map.groupBy(sections, ({ heading }) => keyOf(heading))
  const isListed = (same: readonly Section[]) => {
    const { entries, passages } = search(same[0]!.heading)
    const places = [...entries, ...passages.slice(0, 1)].map(({ link }) => placeOf(link))
    return same.some(({ link }) => places.includes(placeOf(link)))
  }
  expect(byHeading.size).toBeGreaterThan(300)
  expect([...byHeading.values()].filter((same) => !isListed(same))).toEqual([])
})

it('has other wordings for each entry of the index, and shows none of them', () => {
  const entries = sections.filter(isEntry)
  expect(entries.filter(({ wordings }) => wordings!.length < 2)).toEqual([])
  expect(sections.filter(({ heading, text }) => `${heading} ${text}`.includes(entries[0]!.wordings![0]!))).toEqual([])
})

it.each([
  ['pod is not ready', 'read-probes.html'],
  ['dns is not working', 'read-dns.html'],
  ['service has no endpoints', 'read-6.3.html'],
  ['resize of my pod is stuck in InProgress', 'read-2.10.html'],
  ['kubectl top is not working', 'read-autoscaling.html'],
  ['What is Kubernetes', 'read-prologue.html'],
  ['raft election timeout ticks', 'read-1.1.html'],
  ['liveness probe timeout restart', 'read-probes.html'],
  ['crash loop back off', 'read-5.4.html'],
  ['How to restart k8s pods', 'read-releases.html'],
  ['Add a new etcd member to the cluster?', 'read-1.13.html'],
])('finds "%s" in %s among the first three', (query, page) => {
  expect(linksFor(query).slice(0, 3).join(' ')).toContain(page)
})

it('finds the chapter of each step by its number', () => {
  const ids = readCatalog().flatMap(({ steps }) => steps.map(({ id }) => id))
  expect(ids.filter((id) => !linksFor(id)[0]?.startsWith(`read-${id}.html`))).toEqual([])
  expect(linksFor('step 3.3')[1]).toMatch(/^lab-3\.3\.html/)
})
