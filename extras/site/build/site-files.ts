/**
 * All files of the site by name, in one folder and with relative links: it can be served, or opened from a USB stick
 * without a network.
 */

import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readAddresses } from '#course/addresses.ts'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readChapters } from '#lessons/engine/read-chapters.ts'
import { bundlePage } from '#loading/bundle-page.ts'
import { readBook } from '#pages/guides/book.ts'
import { readGuidePages } from '#pages/guides/guide-pages.ts'
import { searchedSections } from '#pages/search/search-data.ts'
import { faceFiles } from '#pages/style/face.ts'
import { exampleFiles } from '#simulation/terminal/example-files.ts'
import { findExits, withLinksToBook } from '../book/exits.ts'
import { solutionPages } from '../book/solution-pages.ts'
import { lessonPages } from '../chapters/lesson-pages.ts'
import { playgroundPage } from '../cluster/playground-page.ts'
import { readSources } from '../code/source-files.ts'
import { type FramedPage, framePage } from '../frame/page-frame.ts'
import { sitemap } from '../frame/page-head.ts'
import { createRenderer } from '../guides/render-guide.ts'
import { renderGuides } from '../guides/rendered-guides.ts'
import { frontPage } from '../home/front-page.ts'
import { frontPuzzle } from '../home/front-puzzle.ts'
import { mapPage } from '../home/map-page.ts'
import { incidentPages, linkIncidents } from '../incidents/incident-pages.ts'
import { withPuzzle } from '../puzzle/chapter-puzzle.ts'
import { puzzleScripts, switchPuzzleScripts } from '../puzzle/puzzle-scripts.ts'
import { hasPuzzles, readPuzzles } from '../puzzle/read-puzzles.ts'
import { readTrail } from '../puzzle/trail.ts'
import { trailPages, trailSections } from '../puzzle/trail-pages.ts'
import { switchesScripts } from '../switches/switches-scripts.ts'
import { editorFiles, labContent } from './editor-files.ts'
import { licencesText } from './licences.ts'
import { startAfreshPage } from './start-afresh-page.ts'

export type SiteFiles = ReadonlyMap<string, string | Buffer>

const SCRIPT_OR_STYLES = /<(script src|link rel="stylesheet" href)="[^"]+/g

/** Most hosts of static files answer with `404.html` for an address that they do not know. */
const NO_SUCH_PAGE = `<article>
<h1>No such page</h1>
<p>This site has no page at this address. The work that you have saved in this browser is not affected.</p>
<p><a class="begin" href="map.html">Open the map</a></p>
</article>`

export async function siteFiles(root: string): Promise<SiteFiles> {
  const catalog = readCatalog(root)
  const pages = readGuidePages(root)
  const book = readBook(root, catalog, pages, hasPuzzles(root))
  const addresses = readAddresses(root)
  const puzzles = readPuzzles(root, catalog)
  const render = createRenderer(
    [...pages, ...book.stops, ...book.extensions, ...book.appendices],
    Object.keys(exampleFiles(root)),
    addresses,
    puzzles.length > 0,
  )
  const files = faceFiles(root).set('licences.txt', licencesText(root))
  const incidents = incidentPages(root)
  const renderText = (markdown: string, source: string) =>
    linkIncidents(render({ markdown, source, file: '', title: '', chapter: '' }))
  const chapters = readChapters(root)
  const lessons = lessonPages({ root, chapters, addresses }, renderText)
  const labs = catalog.map((lab) => labContent(root, lab))
  const trail = readTrail(root, puzzles)
  const sources = await readSources(root, catalog)
  const exits = findExits(book, { labs: catalog, chapters, incidents })
  const guides = await renderGuides({ root, pages, book, exits, labs, chapters, sources }, render)
  const contents = [...trailPages(trail), ...lessons, ...guides.listed, ...incidents].map((page) =>
    withLinksToBook(page, exits),
  )
  const add = (page: FramedPage) => files.set(page.file, framePage(page, contents, addresses))
  for (const page of [...contents, ...guides.ofBook]) add(withPuzzle(page, trail))
  for (const page of labs.flatMap((lab) => solutionPages(root, lab, book))) add(page)
  for (const [name, text] of await editorFiles(root, labs, sources)) files.set(name, text)
  for (const [name, text] of await puzzleScripts(root, puzzles)) files.set(name, text)
  for (const [name, text] of [...switchesScripts(root), ...switchPuzzleScripts(trail)]) files.set(name, text)
  add({ file: 'playground.html', title: 'Playground', html: playgroundPage(), isScreen: true })
  add({ file: 'map.html', title: 'The map', html: mapPage(chapters, catalog, incidents), isWide: true })
  add(startAfreshPage())
  // In a deeper path, the page could not load a script or styles by their names.
  const ownStyles = `<style>${readFileSync(join(repositoryRoot, 'kit/pages/style/site.css'), 'utf8')}</style>`
  const findSite = `<script type="module">${bundlePage(new URL('./page/find-site.ts', import.meta.url))}</script>`
  add({ file: '404.html', title: 'No such page', html: ownStyles + NO_SUCH_PAGE + findSite })
  const front = frontPage(chapters, catalog, book, frontPuzzle(trail), (file) => files.has(file))
  add({ file: 'index.html', title: 'Build Kubernetes yourself', html: front, isWide: true })
  const styles = [
    'kit/pages/style/site.css',
    'extras/site/markdown/code-block.css',
    'extras/site/guides/lab-parts.css',
    'kit/pages/figure/figure.css',
    'extras/site/switches/switches.css',
    'extras/site/switches/timeline.css',
    'kit/pages/panes/page/panes.css',
    'kit/pages/picture/page/picture.css',
    'kit/pages/picture/page/view.css',
    'extras/site/cluster/page/screen.css',
    'extras/site/incidents/page/incident.css',
    'extras/site/editor/page/guide.css',
    'extras/site/editor/page/editor.css',
    'extras/site/editor/page/results.css',
    'extras/site/editor/page/step-cluster.css',
    'extras/site/editor/page/step-demo.css',
    'extras/site/home/page/home.css',
    'extras/site/lessons/page/lesson.css',
    'extras/site/chapters/page/chapter.css',
    'extras/site/lessons/page/lesson-code.css',
    'extras/site/lessons/page/lesson-player.css',
    'extras/site/shop/page/shop.css',
    'extras/site/lessons/page/lesson-picture.css',
    'extras/site/book/page/book.css',
    'extras/site/puzzle/page/puzzle.css',
    'extras/site/puzzle/page/switch-puzzle.css',
    'extras/site/puzzle/page/trail.css',
    'extras/site/book/page/print.css',
  ].map((path) => readFileSync(join(repositoryRoot, path), 'utf8'))
  files.set('site.css', styles.join(''))
  files.set('site.js', bundlePage(new URL('./page/main.ts', import.meta.url)))
  // A page that was opened as a file may load scripts, but no other data.
  const search = bundlePage(new URL('../search/page/main.ts', import.meta.url))
  const sections = [...searchedSections(book, pages), ...trailSections(trail)]
  files.set('search.js', `const SECTIONS = ${JSON.stringify(sections)};\n${search}`)
  addVersion(files)
  if (addresses.site) files.set('sitemap.xml', sitemap([...files.keys()], addresses.site))
  files.set('service-worker.js', serviceWorker(files))
  return files
}

/** Hosts let browsers keep files for a while. A new page must not get the old scripts and styles, so it names their version. */
function addVersion(files: Map<string, string | Buffer>): void {
  const hash = createHash('sha256')
  for (const [name, content] of files) if (/\.(js|css)$/.test(name)) hash.update(content)
  const version = hash.digest('hex').slice(0, 8)
  for (const [name, content] of files) {
    if (name.endsWith('.html')) files.set(name, String(content).replace(SCRIPT_OR_STYLES, `$&?v=${version}`))
  }
}

/** It lists all other files. So it changes with any of them, and browsers then renew their offline copy. */
export function serviceWorker(files: SiteFiles): string {
  const digest = (content: string | Buffer) => createHash('sha256').update(content).digest('base64')
  const digests = JSON.stringify(Object.fromEntries([...files].map(([name, content]) => [name, digest(content)])))
  const code = bundlePage(new URL('./page/service-worker.ts', import.meta.url))
  return `const DIGESTS = ${digests}\nconst VERSION = '${digest(digests)}';\n${code}`
}
