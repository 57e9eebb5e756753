import { gunzipSync } from 'node:zlib'
import { beforeAll, describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { readingPath } from '#course/guides/reading-path.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readingPage } from '#pages/guides/book.ts'
import { unseenSteps } from '#pages/guides/unseen-steps.ts'
import { parseChunk } from '#pages/linker/chunk.ts'
import { parseSourceAddress } from '../course-data/source-address.ts'
import { builtSite } from '../tests/built-site.ts'
import type { SiteFiles } from './site-files.ts'

let files: SiteFiles
beforeAll(async () => {
  files = await builtSite()
})

describe('the site', () => {
  const textsIn = (script: string) => {
    const packed = String(files.get(script)).split("'").at(-2)!
    return parseChunk(gunzipSync(Buffer.from(packed, 'base64')).toString())
  }
  const pages = () =>
    [...files].filter(([name]) => name.endsWith('.html')).map(([name, text]) => [name, String(text)] as const)

  it('has a page for each step', () => {
    const steps = readCatalog().flatMap((lab) => lab.steps.map((step) => `lab-${step.id}.html`))
    expect(steps.filter((page) => !files.has(page))).toEqual([])
    expect(Object.keys(unseenSteps).filter((id) => !steps.includes(`lab-${id}.html`))).toEqual([])
  })

  it('has a helper that only the task in a guide names', () => {
    const modules = textsIn('lab-2-tests.js')
    expect([...modules.keys()]).toContain('kit/core/api/same-json.ts')
  })

  it('has all pages, headings, pictures and scripts that its pages link to', () => {
    const links = pages().flatMap(([page, text]) =>
      [...text.matchAll(/(?:href|src)="([^"]*)"/g)].map(([, link]) => ({ page, link: link! })),
    )
    const chunks = [...files.keys()].filter((name) => /(sources|package-types|^stubs)\.js$/.test(name))
    const readable = new Set(chunks.flatMap((chunk) => [...textsIn(chunk).keys()]))
    expect([...readable].filter((path) => path.startsWith('solutions/'))).toEqual([])
    const broken = links.filter(({ page, link }) => {
      if (/^(https?|data):/.test(link)) return false
      // For the playground and an incident, these are settings and not headings.
      const [file = '', anchor] = link
        .replace(/(?<=^playground\.html)#run-small$|(?<=^incident-.+)#seed=\d+$/, '')
        .split('#')
      const target = files.get(file.split('?')[0] || page)
      const source = parseSourceAddress(`#${anchor}`)?.path
      if (source && target !== undefined) return !readable.has(source)
      return target === undefined || (anchor !== undefined && !String(target).includes(`id="${anchor}"`))
    })
    expect(links.length).toBeGreaterThan(1_000)
    expect(broken).toEqual([])
  })

  it('links every file that a guide names', () => {
    const unlinked = pages().flatMap(([page, text]) =>
      [
        ...text
          .replace(/<wbr>|<\/?span[^>]*>/g, '')
          .matchAll(/(?<!<a [^>]*>)<code>((?:src|given|kit|#\w+)\/[\w/-]+\.ts)<\/code>/g),
      ].map(([, path]) => `${page} ${path}`),
    )
    expect(unlinked.filter((each) => /^lab-\d/.test(each))).toEqual([])
    expect(files.get('lab-1.1.html')).toContain('state.ts"><code>given/raft/state.ts</code>')
    expect(files.get('lab-1.1.html')).toContain('href="#open=labs/01-etcd-raft/given/raft/state.ts:send"')
  })

  it('marks the blocks that its terminal runs, and those that it cannot run', () => {
    const labs = pages().filter(([name]) => name.startsWith('lab-'))
    const count = (mark: string) => labs.flatMap(([, text]) => text.split(mark).slice(1)).length
    expect(count('data-commands=')).toBeGreaterThan(50)
    expect(files.get('lab-5.8.html')).toContain(
      'class="needs-kit" title="A simulated container has no interactive shell',
    )
  })

  it("names a command of the shell on a step's page only where it says that this needs the kit", () => {
    const steps = pages().filter(([name]) => /^lab-\d\.\d/.test(name))
    const unexplained = steps.flatMap(([name, text]) =>
      text
        // An experiment says it once, below its heading.
        .replace(/<h2 id="experiment-.*\s*<p class="needs-kit"[\s\S]*/, '')
        // So does that of a core step, and then it folds all its commands.
        .replace(
          /<h2 id="see-it">.*\s*<p>This experiment needs a cluster on your.*\s*<details class="with-kit">[\s\S]*?(?=<h2 )/,
          '',
        )
        .split(/(?<=<\/(?:p|div|li)>)(?!\s*<p class="needs-kit")/)
        .filter((piece) => !piece.includes('needs-kit'))
        .map((piece) => piece.replace(/<[^>]*>/g, ''))
        .filter((words) => /npx |npm (start|run (?!cluster))|KUBECONFIG/.test(words))
        .map((words) => `${name} ${words}`),
    )
    expect(unexplained).toEqual([])
    expect(files.get('lab-3.4.html')).toContain('data-does="run">The test suite</button> is green')
    expect(files.get('lab-4.12.html')).toContain('try it in <button type="button" data-does="cluster">')
    for (const name of ['lab-3.html', 'lab-3.13.html']) expect(files.get(name)).toMatch(/new to you.*chapter-scheduler/)
  })

  it.each([/<title>.*/, /<meta name="description".*/])('gives each page its own %s', (element) => {
    const found = pages().map(([, text]) => element.exec(text)![0])
    expect(found.filter((each, at) => found.indexOf(each) !== at)).toEqual([])
  })

  it('names the version of each script and style sheet, so that no cache answers with an old one', () => {
    expect(files.get('read-4.3.html')).toMatch(/"site\.css\?v=\w{8}"/)
    expect(pages().flatMap(([, text]) => text.match(/(src|href)="[\w-]+\.(js|css)"/g) ?? [])).toEqual([])
  })

  it('ends each chapter with its lesson, incident and steps, which link back', () => {
    const chapters = readingPath(repositoryRoot, readCatalog()).filter(({ lesson }) => lesson)
    expect(chapters.length).toBeGreaterThan(20)
    for (const { id, incident, steps = [id] } of chapters) {
      const exits =
        String(files.get(readingPage(id))).match(/(?<=<li><a href=")(lesson|incident|lab)-[\w.-]+(?=">.*?<small>)/g) ??
        []
      expect(exits, id).toHaveLength((incident ? 2 : 1) + steps.length)
      expect(exits.filter((exit) => !String(files.get(exit)).includes(`href="${readingPage(id)}"`))).toEqual([])
    }
    expect(files.get('read-epilogue.html')).toContain('href="map.html#incidents">the incidents')
  })

  it('loads nothing from a network', () => {
    const loaded = pages().flatMap(([, text]) => [
      ...text.matchAll(/<(?:script|link(?! rel="canonical")|img)\b[^>]*"(?:https?:)?\/\/[^>]*>/g),
    ])
    expect(loaded).toEqual([])
  })
})
