/** The recipes for all files that the written and the served site have in common. */

import { loadModule } from '#cli/launch/add-ons.ts'
import { readAddresses } from '#course/addresses.ts'
import { readCatalog } from '#course/catalog.ts'
import { readChapters } from '#lessons/engine/read-chapters.ts'
import { bundlePage } from '#loading/bundle-page.ts'
import { type Book, readBook } from '#pages/guides/book.ts'
import { type GuidePage, readGuidePages } from '#pages/guides/guide-pages.ts'
import { searchedSections } from '#pages/search/search-data.ts'
import { faceFiles } from '#pages/style/face.ts'
import { exampleFiles } from '#simulation/terminal/example-files.ts'
import { findExits, withLinksToBook } from '../book/exits.ts'
import { solutionPages } from '../book/solution-pages.ts'
import { lessonPages } from '../chapters/lesson-pages.ts'
import { playgroundPage } from '../cluster/playground-page.ts'
import { readSources } from '../code/source-files.ts'
import { lazy, type Recipe, type Recipes } from '../course-data/recipes.ts'
import { framePage, type PlannedPage } from '../frame/page-frame.ts'
import { createRenderer } from '../guides/render-guide.ts'
import { guidePages } from '../guides/rendered-guides.ts'
import { frontPage } from '../home/front-page.ts'
import { frontPuzzle } from '../home/front-puzzle.ts'
import { mapPage } from '../home/map-page.ts'
import { incidentPages, linkIncidents } from '../incidents/incident-pages.ts'
import { withPuzzle } from '../puzzle/chapter-puzzle.ts'
import { hasPuzzles, readPuzzles } from '../puzzle/read-puzzles.ts'
import { readTrail, type Trail } from '../puzzle/trail.ts'
import { trailPages, trailSections } from '../puzzle/trail-pages.ts'
import { switchesScripts } from '../switches/switches-scripts.ts'
import { lazyLab } from './lab-content.ts'
import { licencesText } from './licences.ts'
import { BASIC_STYLES, readStyles } from './site-styles.ts'
import { startAfreshPage } from './start-afresh-page.ts'

/** Some recipes take a moment even to list. So they come in groups, and the first has all that a reader needs. */
export type RecipeGroup = () => Recipes | Promise<Recipes>

/** Most hosts of static files answer with `404.html` for an address that they do not know. */
const NO_SUCH_PAGE = `<article>
<h1>No such page</h1>
<p>This site has no page at this address. The work that you have saved in this browser is not affected.</p>
<p><a class="begin" href="map.html">Open the map</a></p>
</article>`

/** @param isServed the site is for a browser on this machine, and not for a folder or a host */
export function siteRecipes(root: string, { isServed }: { readonly isServed: boolean }): RecipeGroup[] {
  const mainScript = new URL(isServed ? './page/served-site.ts' : './page/written-site.ts', import.meta.url)
  const catalog = readCatalog(root)
  const pages = readGuidePages(root)
  const book = readBook(root, catalog, pages, hasPuzzles(root))
  const addresses = readAddresses(root)
  const puzzles = readPuzzles(root, catalog)
  const trail = readTrail(root, puzzles)
  const chapters = readChapters(root)
  const incidents = incidentPages(root)
  const labs = catalog.map((lab) => lazyLab(root, lab))
  const sources = lazy(() => readSources(root, catalog))
  const exits = findExits(book, { labs: catalog, chapters, incidents })

  const render = createRenderer(
    [...pages, ...book.stops, ...book.extensions, ...book.appendices],
    Object.keys(exampleFiles(root)),
    addresses,
    puzzles.length > 0,
  )
  const renderText = (markdown: string, source: string) =>
    linkIncidents(render({ markdown, source, file: '', title: '', chapter: '' }))
  const lessons = lessonPages({ root, chapters, addresses }, renderText)
  const guides = guidePages({ root, pages, book, exits, labs, chapters, sources }, render)
  const contents = [...trailPages(trail), ...lessons, ...guides.listed, ...incidents]

  const recipeOf = (planned: PlannedPage): [name: string, Recipe] => [
    planned.file,
    () => {
      const page = withLinksToBook({ ...planned, html: planned.html() }, exits)
      return framePage(withPuzzle(page, trail), contents, addresses)
    },
  ]
  const front = () => frontPage(chapters, catalog, book, frontPuzzle(trail), (file) => forReaders.has(file))
  const singlePages: PlannedPage[] = [
    { file: 'index.html', title: 'Build Kubernetes yourself', html: front, isWide: true },
    { file: 'map.html', title: 'The map', html: () => mapPage(chapters, catalog, incidents), isWide: true },
    { file: 'playground.html', title: 'Playground', html: playgroundPage, isScreen: true },
    { file: 'start-afresh.html', title: 'Start afresh', html: startAfreshPage },
    { file: '404.html', title: 'No such page', html: noSuchPage },
  ]
  const forReaders: Recipes = new Map<string, Recipe>([
    ...[...singlePages, ...contents, ...guides.ofBook].map(recipeOf),
    ...[...faceFiles(root)].map(([name, content]): [string, Recipe] => [name, () => content]),
    ['licences.txt', () => licencesText(root)],
    ['site.css', () => readStyles()],
    ['site.js', () => bundlePage(mainScript)],
    ['search.js', () => searchScript(book, pages, trail)],
    ...switchesScripts(root),
  ])
  const forRunningCode = lazy(async () => {
    // This module brings the compilers and the whole simulation. It has a bundle of its own, for which no text waits.
    const { editorFiles } = await loadModule<typeof import('./editor-files.ts')>('extras/site/build/editor-files.ts')
    return editorFiles({ root, isServed, labs, chapters, puzzles, trail, sources: sources() })
  })
  const ofSolution = lazy(
    () => new Map(labs.flatMap(({ content }) => solutionPages(root, content(), book)).map(recipeOf)),
  )
  return [() => forReaders, forRunningCode, ofSolution]
}

/** In a deeper path, the page could not load a script or styles by their names. */
function noSuchPage(): string {
  const findSite = bundlePage(new URL('./page/find-site.ts', import.meta.url))
  return `<style>${readStyles([BASIC_STYLES])}</style>${NO_SUCH_PAGE}<script type="module">${findSite}</script>`
}

/** A page that was opened as a file may load scripts, but no other data. */
function searchScript(book: Book, pages: readonly GuidePage[], trail: Trail): string {
  const sections = [...searchedSections(book, pages), ...trailSections(trail)]
  const code = bundlePage(new URL('../search/page/main.ts', import.meta.url))
  return `const SECTIONS = ${JSON.stringify(sections)};\n${code}`
}
