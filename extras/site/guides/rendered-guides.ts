/** All pages that come from Markdown: the documents, the labs' pages, and their twins in the book. */
import { isInCore } from '#course/core.ts'
import type { Chapter } from '#lessons/engine/lesson.ts'
import { type Book, isReadingPage } from '#pages/guides/book.ts'
import { type GuidePage, isOfLab, labPage } from '#pages/guides/guide-pages.ts'
import { bookPages } from '../book/book-pages.ts'
import type { Exit } from '../book/exits.ts'
import { termsOf } from '../book/mentions.ts'
import { solutionAddress } from '../book/solution-pages.ts'
import { linksOnward } from '../book/ways-on.ts'
import type { Sources } from '../code/source-files.ts'
import type { LazyLab } from '../course-data/lab-data.ts'
import { lazy } from '../course-data/recipes.ts'
import { type SourcePlace, sourceAddress } from '../course-data/source-address.ts'
import type { ListedPage, PlannedPage } from '../frame/page-frame.ts'
import { linkIncidents } from '../incidents/incident-pages.ts'
import { createLinkFinder } from '../markdown/code-links.ts'
import type { CodeLinks } from './added-links.ts'
import { coreEnding } from './core-ending.ts'
import { withLabParts } from './lab-parts.ts'
import type { Renderer } from './render-guide.ts'
import { afterEmptyFile, stepProgress, stepScreen } from './step-screen.ts'

export interface Guides {
  readonly root: string
  readonly pages: readonly GuidePage[]
  readonly book: Book
  readonly exits: readonly Exit[]
  readonly labs: readonly LazyLab[]
  readonly chapters: readonly Chapter[]
  readonly sources: () => Sources
}

export interface GuidePages {
  /** In the order of the table of contents. */
  readonly listed: readonly (PlannedPage & ListedPage)[]
  readonly ofBook: readonly PlannedPage[]
}

export function guidePages(guides: Guides, render: Renderer): GuidePages {
  const { pages, book } = guides
  const linksOf = createCodeLinks(guides)
  // The page to print needs each chapter a second time.
  const texts = new Map<GuidePage, string>()
  const textOf = (page: GuidePage) => {
    if (!texts.has(page)) texts.set(page, linkIncidents(render(page, linksOf(page))))
    return texts.get(page)!
  }
  const terms = termsOf(pages.find(({ file }) => file === 'glossary.html')?.markdown ?? '')
  return {
    listed: withNeighbours(guides, textOf),
    ofBook: bookPages(book, textOf, guides.exits, terms),
  }
}

/** The documents and the labs' pages. The last step of a core is followed by its ending, which leads to the next lab. */
function withNeighbours(
  { pages, book, labs, chapters }: Guides,
  textOf: (page: GuidePage) => string,
): GuidePages['listed'] {
  const catalog = labs.map(({ lab }) => lab)
  const tour = pages.flatMap((page) => {
    const ended = labs.find(({ lab }) => page.file === `lab-${lab.core.steps.at(-1)}.html`)
    return ended ? [page, coreEnding(ended, catalog, page, book)] : [page]
  })
  return tour.map((page, at) => {
    if ('html' in page) return page
    const lab = catalog.find((each) => isOfLab(page, each))
    const step = lab?.steps.find(({ id }) => page.file === `lab-${id}.html`)
    const article = () => (lab ? withLabParts(textOf(page), page.file, { lab, labs: catalog, chapters }) : textOf(page))
    // The contents list the labs by number, but a builder takes them in the suggested order.
    const nextLab = page.id?.endsWith('-questions') ? book.routes.forBuilders.get(page.id) : undefined
    const next = nextLab ? { file: labPage(nextLab.id), title: nextLab.title } : step && afterEmptyFile(catalog, step)
    const way = next ? [...tour.slice(0, at + 1), next] : tour
    const html = () => `<article>\n${article()}</article>\n${linksOnward(page, way, book.routes)}`
    if (!lab || !step) return { ...page, html }
    return {
      ...page,
      html: () => stepScreen(catalog, lab, step, html()),
      isScreen: true,
      progress: stepProgress(lab, step),
      group: isInCore(lab, step) ? 'Core' : 'Optional steps',
    }
  })
}

/** A name in a guide opens the editor. In the book, a name that a learner would write leads to our solution. */
function createCodeLinks({ root, labs, sources }: Guides): (page: GuidePage) => CodeLinks | undefined {
  const finders = new Map(labs.map((data) => [data, lazy(() => createLinkFinder(sources(), data.content()))]))
  return ({ file, source }) => {
    const data = labs.find(({ lab }) => isOfLab({ source }, lab))
    if (!data) return undefined
    const { lab, stubs, hasSolutions } = data.content()
    const step = lab.steps.find(({ id }) => file.endsWith(`-${id}.html`))
    const editorPage = `lab-${step?.id ?? lab.core.steps[0]}.html`
    const addressOf = (place: SourcePlace): string | undefined => {
      if (!isReadingPage(file)) return (step ? '' : editorPage) + sourceAddress(place)
      if (hasSolutions && Object.hasOwn(stubs, place.path)) return solutionAddress(root, place)
      // A reader who taps a word does not expect an editor, but one who taps the name of a file does.
      return place.at === undefined ? editorPage + sourceAddress(place) : undefined
    }
    return { find: (names) => finders.get(data)!()(names, step?.id), addressOf }
  }
}
