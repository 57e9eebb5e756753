/** Each entry of the book's index quotes a few words of its answer. They must still stand where the entry says. */
import { expect, it } from 'vitest'
import { gitHubAnchorOf, readCatalog } from '#course/catalog.ts'
import { readPage } from '#course/guides/guide-files.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readBook } from '#pages/guides/book.ts'
import { readGuidePages } from '#pages/guides/guide-pages.ts'
import { addressOfQuote } from '#pages/guides/quoted-links.ts'

const { stops, extensions, appendices } = readBook(root, readCatalog(), readGuidePages(root))

function addressOf(entry: string): string | undefined {
  const [, file, anchor = '', quote = ''] = /\]\((\S+)#(\S+?)-? "(.+?)"\)/.exec(entry) ?? []
  const pages = [...stops, ...extensions].filter(({ source }) => source === `labs/${file}`)
  return pages.map((page) => addressOfQuote(page, anchor, quote)).find(Boolean)
}

it('finds the answer to each entry of labs/questions.md in the book', () => {
  const entries = appendices[0]!.markdown.match(/^- .*/gm)!
  expect(entries.length).toBeGreaterThan(100)
  expect(entries.filter((entry) => !addressOf(entry))).toEqual([])
})

it('names no heading in a closed fold, which a link on GitHub cannot reach', () => {
  const isFolded = (entry: string) => {
    const [, file, anchor] = /\]\((\S+)#(\S+) /.exec(entry)!
    const sections = readPage(root, `labs/${file}`).split(/^(?=#+ )/m)
    const at = sections.findIndex((section) => gitHubAnchorOf(/^#+ (.*)/.exec(section)?.[1] ?? '') === anchor)
    const before = sections.slice(0, Math.max(at, 0)).join('')
    return before.split('<details').length > before.split('</details>').length
  }
  expect(appendices[0]!.markdown.match(/^- .*/gm)!.filter(isFolded)).toEqual([])
})

/** The messages in the text of an entry's link that are missing on the page to which it leads. */
function missingMessages(entry: string): string[] {
  const plain = (text: string) => text.replaceAll('`', '').replace(/\s+/g, ' ')
  const file = addressOf(entry)?.split('?')[0]
  const page = plain([...stops, ...extensions].find((each) => each.file === file)?.markdown ?? '')
  const messages = entry.slice(0, entry.indexOf('](')).match(/`[^`]+`/g) ?? []
  const patternOf = (message: string) => message.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replaceAll('…', '.{1,80}')
  return messages.map(plain).filter((message) => !new RegExp(patternOf(message)).test(page))
}

it('finds each error message on the page that its entry leads to, where a search engine looks for it', () => {
  const errors = appendices[0]!.markdown.split(/^## /m).find((section) => section.startsWith('Error messages'))!
  expect(errors.match(/^- .*/gm)!.flatMap(missingMessages)).toEqual([])
})

it('notices a message that stands only on another page of the same guide', () => {
  const target =
    '03-scheduler/guide/02-resource-requests-and-the-scheduler-cache.md#32-resource-requests-and-the-scheduler-cache "OutOfcpu"'
  expect(missingMessages(`- [\`OutOfcpu\`, \`Too many pods\`](${target})`)).toEqual(['Too many pods'])
})

it.each([
  ['32-resource-requests-and-the-scheduler-cache "OutOfcpu"', /^read-3\.2\.html\?find=OutOfcpu#decisions-that/],
  ['when-a-binding-fails "OutOfcpu"', /^none$/],
  ['when-a-binding-fails "words that are gone"', /^none$/],
  ['a-heading-that-is-gone "OutOfcpu"', /^none$/],
])('leads from #%s to %s', (target, address) => {
  expect(
    addressOf(`[Why?](03-scheduler/guide/02-resource-requests-and-the-scheduler-cache.md#${target})`) ?? 'none',
  ).toMatch(address)
})
