/** A chapter ends with links to the lesson, the incident and the steps that fit it. Their pages link back. */
import type { Lab } from '#course/catalog.ts'
import { timeOf } from '#course/core.ts'
import { needsCode } from '#incidents/components/bug.ts'
import { INCIDENTS } from '#incidents/list.ts'
import type { Chapter } from '#lessons/engine/lesson.ts'
import { stopsOf } from '#lessons/engine/stops.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { type Book, type BookPage, headingOf } from '#pages/guides/book.ts'
import { lessonPage } from '../course-data/chapter-data.ts'
import type { FramedPage } from '../frame/page-frame.ts'
import type { IncidentPage } from '../incidents/incident-pages.ts'

export interface Exit {
  readonly from: BookPage
  readonly file: string
  readonly label: string
  readonly time: string
}

/** An edition has fewer of each, and so fewer exits. */
interface Course {
  readonly labs: readonly Lab[]
  readonly chapters: readonly Chapter[]
  readonly incidents: readonly IncidentPage[]
}

/** The text of a lesson or a step is an article. That of an incident is followed by a fold. */
const END_OF_TEXT = /<\/article>|<details id="more">/

export function findExits(book: Book, course: Course): Exit[] {
  return [...book.stops, ...book.extensions].flatMap((page) => [
    ...toLesson(page, course),
    ...toIncident(page, course),
    ...toSteps(page, course),
  ])
}

/** A step links to its own chapter already, below its title. */
export function withLinksToBook(page: FramedPage, exits: readonly Exit[]): FramedPage {
  const links = exits
    .filter(({ file, from }) => file === page.file && file !== from.twin)
    .map(({ from }) => `<a href="${from.file}">${escapeHtml(headingOf(from))}</a>`)
  if (links.length === 0) return page
  const html = page.html.replace(END_OF_TEXT, (end) => `<p class="in-book">In the book: ${links.join(' · ')}</p>${end}`)
  return { ...page, html }
}

function toLesson(from: BookPage, { chapters }: Course): Exit[] {
  const lesson = chapters.flatMap(stopsOf).find((stop) => (stop.kind === 'shop' ? stop.id : stop.name) === from.lesson)
  if (!lesson) return []
  return [{ from, file: lessonPage(lesson), label: `Take the lesson “${lesson.title}”`, time: `${lesson.minutes} min` }]
}

function toIncident(from: BookPage, { incidents }: Course): Exit[] {
  if (from.incident === undefined) return []
  const { file, isScreen: canBePlayed } = incidents[from.incident - 1]!
  const incident = INCIDENTS[from.incident - 1]!
  const label = `Solve the incident “${incident.title}”${needsCode(incident) ? ', which shows our solution' : ''}`
  return canBePlayed ? [{ from, file, label, time: `${incident.minutes} min` }] : []
}

function toSteps(from: BookPage, { labs }: Course): Exit[] {
  return labs
    .flatMap(({ steps }) => steps)
    .filter(({ id }) => from.twin === `lab-${id}.html` || from.steps?.includes(id))
    .map((step) => ({
      from,
      file: `lab-${step.id}.html`,
      label: `Write step ${step.id}, “${step.title}”`,
      time: timeOf([step]),
    }))
}
