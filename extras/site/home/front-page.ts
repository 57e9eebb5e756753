/**
 * The front page: what it is about, the two ways in, a living cluster, a puzzle from the book, and the
 * way: lessons, cores, and doors to all else.
 */
import type { Lab } from '#course/catalog.ts'
import { inSuggestedOrder } from '#course/core.ts'
import { LAST_PART } from '#course/guides/reading-path.ts'
import type { Chapter } from '#lessons/engine/lesson.ts'
import { timeOfChapters } from '#lessons/engine/stops.ts'
import { TO_LAB, TO_LESSONS } from '#loading/ways-in.mjs'
import { escapeHtml } from '#pages/escape-html.ts'
import { type Book, readingPage, readingTime } from '#pages/guides/book.ts'
import { lessonPage, openingPage } from '../course-data/chapter-data.ts'
import { labCard } from '../guides/lab-parts.ts'
import { emptyFilesOffer } from './empty-files-offer.ts'
import { livingClusterMarkup } from './living-cluster-markup.ts'

const DOORS = [
  ['map.html#labs', 'Optional steps', 'Go deeper in a lab: snapshots, preemption, rolling updates, network policies.'],
  ['map.html#incidents', 'Incidents', "Find the fault. You get a broken cluster, a colleague's report, and kubectl."],
  ['playground.html', 'Playground', 'Just look. Break a running cluster, wind it back, and ask why.'],
  ['workshop.html', 'Teachers', 'Teach it: a workshop of 90 minutes to two days, or a term with grades.'],
] as const
const SHORTCUT = `<p class="shortcut">The book's last part, <a href="${readingPage(LAST_PART.id)}">${LAST_PART.title}</a>,
lets you try probes, releases, autoscaling, drains and Jobs.</p>`

/** @param hasPage an edition for the classroom lacks some pages */
export function frontPage(
  chapters: readonly Chapter[],
  labs: readonly Lab[],
  book: Book,
  puzzleHtml: string,
  hasPage: (file: string) => boolean,
): string {
  const first = chapters[0]?.lessons[0]
  const firstLab = labs.find(({ name }) => name === TO_LAB.folder)
  const doors = DOORS.filter(([link]) => hasPage(link.split('#')[0]!)).map(
    ([link, title, text]) => `<li><a href="${link}"><b>${title}</b> <span>${text}</span></a></li>`,
  )
  return `<div class="front">
<div class="hero">
<div>
<h1>Build Kubernetes yourself</h1>
<p class="lead">Kubernetes keeps your programs running on a group of machines. Begin to build it with one line of code, and
run a shop on it a quarter of an hour later. Or simply read how it works inside.</p>
<div class="ways-in">
<p><a class="begin" id="start" href="${first ? lessonPage(first) : 'map.html#labs'}">Start the lessons</a>
<span class="notes">${TO_LESSONS.words}.</span></p>
${firstLab ? wayToLab(firstLab) : ''}
</div>
<p class="shortcut">You write TypeScript in your browser, with no installation and no account. Reading alone takes about
${readingTime(book.path)}. <a data-continue-reading href="${book.path[0]!.file}">Read the book</a></p>
${emptyFilesOffer(labs)}
${hasPage(readingPage(LAST_PART.id)) ? SHORTCUT : ''}
</div>
${livingClusterMarkup(chapters)}
</div>
${puzzleHtml}
${chapters.length > 0 ? chapterCards(chapters) : ''}
<h2>${chapters.length > 0 ? 'Then: the' : 'The'} core of each lab <small>the big ideas of each real component, and our estimate of the time to write them</small></h2>
<ul class="cards">${inSuggestedOrder(labs).map(labCard).join('\n')}</ul>
<h2>After that: whatever you like</h2>
<ul class="cards doors">${doors.join('\n')}</ul>
</div>`
}

function wayToLab({ number, core }: Lab): string {
  return `<p><a class="begin" id="start-lab" href="lab-${core.steps[0]}.html">Start lab ${number}</a>
<span class="notes">${TO_LAB.words}.</span></p>`
}

function chapterCards(chapters: readonly Chapter[]): string {
  return `<h2>First: the lessons <small>a small cluster, a few lines at a time, in ${timeOfChapters(chapters)}</small></h2>
<ul class="cards chapters">${chapters.map(chapterCard).join('\n')}</ul>`
}

function chapterCard(chapter: Chapter): string {
  const { id, title, subtitle, lessons } = chapter
  return `<li><a href="${openingPage(chapter)}" data-chapter-card="${id}"><b>${escapeHtml(title)}</b>
<span>${escapeHtml(subtitle)}</span>
<small>${lessons.length} lessons</small><i></i></a></li>`
}
