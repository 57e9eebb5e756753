/**
 * The two routes through the guides. A builder follows a lab's core, and then goes on to the next lab. A reader follows
 * the book. The steps with an empty file lead to each other, and then to the examination. The Markdown, the terminal and
 * the site all take the way on, and its name, from here.
 */
import { emptyFileSteps, guideSection, type Lab } from '../catalog.ts'
import { inSuggestedOrder, isInCore } from '../core.ts'
import { readLabPages } from './guide-files.ts'
import { EPILOGUE, readingPath, type Stop, titleOf, wayOn } from './reading-path.ts'

export const FOR_BUILDERS = 'Next for builders'
export const IN_THE_BOOK = 'Next in the book'
/** The end of the way from empty files. */
export const EXAMINATION: Stop = {
  id: 'examination',
  title: 'The examination',
  source: 'docs/empty-files.md#the-examination',
}

export interface Routes {
  /** All stops of the book. */
  readonly path: readonly Stop[]
  /** All pages of the labs. */
  readonly labStops: readonly Stop[]
  /** Where a builder goes from a page, by its id. */
  readonly forBuilders: ReadonlyMap<string, Stop>
}

export interface Way {
  /** "Next", if the page has only one way on. */
  readonly label: string
  readonly title: string
  readonly to: Stop
}

/** @param labs an edition leads only through its own labs */
export function readRoutes(root: string, labs: readonly Lab[]): Routes {
  const guides = inSuggestedOrder(labs).map((lab) => ({ lab, stops: stopsOf(root, lab) }))
  const forBuilders = new Map<string, Stop>()
  for (const [at, { lab, stops }] of guides.entries()) {
    const nextLab = guides.slice(at + 1).flatMap((later) => later.stops)[0]
    const endOfCore = stops.findLast(({ id }) => lab.core.steps.includes(id))
    for (const [index, stop] of stops.entries()) {
      // The last core leads to the book's end. After an optional step, a builder stays in the lab until it has no more pages.
      const next = stop === endOfCore ? (nextLab ?? EPILOGUE) : (stops[index + 1] ?? nextLab)
      if (next) forBuilders.set(stop.id, next)
    }
    const afterCore = endOfCore && forBuilders.get(endOfCore.id)
    if (afterCore) forBuilders.set(`${lab.number}-experiment`, afterCore)
  }
  const labStops = guides.flatMap(({ stops }) => stops)
  const emptyFiles = emptyFileSteps(labs).flatMap((step) => labStops.filter(({ id }) => id === step.id))
  for (const [index, { id }] of emptyFiles.entries()) forBuilders.set(id, emptyFiles[index + 1] ?? EXAMINATION)
  return { path: readingPath(root, labs), labStops, forBuilders }
}

/** The ways on from a page, with the builder's first. The chapters in depth come before the way that passes them by. */
export function waysOn({ path, forBuilders }: Routes, id: string): Way[] {
  const stop = path.find((each) => each.id === id)
  const { next: reader, passed } = stop ? wayOn(path, stop) : { next: undefined, passed: [] }
  const builder = forBuilders.get(id)
  const toChapter = (label: string, to: Stop): Way => ({ label, title: to.question ?? to.title, to })
  const toStep = (label: string, to: Stop): Way => ({ label, title: to.title, to })
  const inDepth = (label: string) => passed.map((to) => toChapter(label, to))
  if (builder && reader && builder.id !== reader.id) {
    return [
      toStep(FOR_BUILDERS, builder),
      // Two routes are choice enough, and each chapter in depth leads on to the next.
      ...inDepth('In depth, for readers of the book').slice(0, 1),
      toChapter(IN_THE_BOOK, reader),
    ]
  }
  const next = builder ? toStep('Next', builder) : reader && toChapter('Next', reader)
  return next ? [...inDepth('In depth, if you like'), next] : []
}

function stopsOf(root: string, lab: Lab): Stop[] {
  return readLabPages(root, lab).map(({ id, source, markdown }) => {
    const step = lab.steps.find((each) => each.id === id)
    const title = titleOf(markdown) + (step && !isInCore(lab, step) ? ' (optional)' : '')
    return { id, title, source: step ? guideSection(lab, step) : source }
  })
}
