/** The search on the real book, with error messages from public reports and with typing mistakes. */
import { readFileSync } from 'node:fs'
import { load } from 'js-yaml'
import { describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readBook } from '../guides/book.ts'
import { readGuidePages } from '../guides/guide-pages.ts'
import { createSearch } from './find-sections.ts'
import { englishWords, searchedSections } from './search-data.ts'
import { realWordsNear } from './spelling.ts'

interface Report {
  readonly message: string
  readonly answers?: readonly string[]
}

const fixture = readFileSync(new URL('./pasted-messages.fixture.yaml', import.meta.url), 'utf8')
const reports = Object.values(load(fixture) as Record<string, Report[]>).flat()
const pages = readGuidePages(root)
const sections = searchedSections(readBook(root, readCatalog(), pages), pages)
const search = createSearch({ sections, realWords: realWordsNear(sections, new Set(englishWords())) })
const linksFor = (query: string) => search(query).hits.map(({ link }) => link.replace(/\?[^#]*/, ''))

const SETTINGS = ['read-settings.html#variables-volumes-and-subpath']
const EXPLAINED: Report[] = [
  ...reports.filter(({ answers }) => answers),
  { message: 'configmap "app-config" not found', answers: SETTINGS },
  { message: 'Error: secret "db-pass" not found', answers: SETTINGS },
  { message: 'err="secret \\"db-pass\\" not found" pod="shop/web-1"', answers: SETTINGS },
  { message: 'web-7d9c5-x2k4p   0/1   Pending   0   5m', answers: ['read-3.7.html#when-no-node-fits'] },
]
const UNEXPLAINED = [
  ...reports.filter(({ answers }) => !answers).map(({ message }) => message),
  'Unable to connect to the server: net/http: TLS handshake timeout',
  'Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress',
  "TypeError: Cannot read properties of undefined (reading 'map')",
  'Error: INSTALLATION FAILED: cannot re-use a name that is still in use',
  'error: error parsing deploy.yaml: error converting YAML to JSON: yaml: line 12: did not find expected key',
]

describe('a pasted message', () => {
  it.each(EXPLAINED)('has its explanation among the first three hits: $message', ({ message, answers }) => {
    const firstThree = linksFor(message).slice(0, 3)
    expect(firstThree).toEqual(expect.arrayContaining([expect.toBeOneOf([...answers!])]))
  })

  it.each(UNEXPLAINED)('has no hit if the book does not explain it: %s', (message) => {
    expect(linksFor(message)).toEqual([])
  })

  it('is found if it is any message of the index, with other names in it', () => {
    const phrases = sections.flatMap(({ messages = [], link }) => messages.map((phrase) => ({ phrase, link })))
    const missed = phrases.filter(({ phrase, link }) => {
      const pasted = `Error from my-tool: ${phrase.replaceAll('…', 'my-app')}`
      return !linksFor(pasted).includes(link.replace(/\?[^#]*/, ''))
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
])('corrects "%s" to "%s"', (typed, term) => {
  expect(search(typed).corrected).toBe(term)
})

it.each(['vault', 'parsing', 'sable', 'laminate', 'linkerd', 'istio'])('does not replace "%s"', (word) => {
  expect(search(word).corrected).toBeUndefined()
})

it('finds the chapter of each step by its number', () => {
  const ids = readCatalog().flatMap(({ steps }) => steps.map(({ id }) => id))
  expect(ids.filter((id) => !linksFor(id)[0]?.startsWith(`read-${id}.html`))).toEqual([])
  expect(linksFor('step 3.3')[1]).toMatch(/^lab-3\.3\.html/)
})
