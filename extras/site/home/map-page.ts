/**
 * The map of everything: lessons, steps and incidents. The site's script marks what is passed, and unfolds the chapter or
 * lab at which the reader is.
 */

import type { Lab } from '#course/catalog.ts'
import { coreSteps, inSuggestedOrder, timeOf } from '#course/core.ts'
import { type Chapter, PART_NAMES } from '#lessons/engine/lesson.ts'
import { stopsOf, timeOfChapters } from '#lessons/engine/stops.ts'
import { TO_LAB, TO_LESSONS } from '#loading/ways-in.mjs'
import { escapeHtml } from '#pages/escape-html.ts'
import { lessonPage, openingPage, partEndingPage } from '../course-data/chapter-data.ts'
import { stepLists } from '../guides/lab-parts.ts'
import type { IncidentPage } from '../incidents/incident-pages.ts'
import { emptyFilesOffer } from './empty-files-offer.ts'

export function mapPage(
  chapters: readonly Chapter[],
  labs: readonly Lab[],
  incidents: readonly IncidentPage[],
): string {
  const incidentLinks = incidents.map(
    ({ file, title, incident }) => `<li><a href="${file}" data-incident="${incident}">${escapeHtml(title)}</a></li>`,
  )
  const hasFirstLab = labs.some(({ name }) => name === TO_LAB.folder)
  const waysIn = hasFirstLab ? [`${TO_LESSONS.words}.`, `${TO_LAB.words}.`] : []
  return `<div class="map">
<h1>The map</h1>
<p>${waysIn.join(' ')} Then do the core of each lab, in the order below. You can open anything at any time. All times are
estimates.</p>
${emptyFilesOffer(labs)}
<p>You can also follow the labs without writing code. <a href="read.html" data-continue-reading>Read the book</a></p>
<section id="lessons" data-counts="lessons">
<h2>First: the lessons <span class="count"></span></h2>
<div class="way">${chapters.map(chapterGroup).join('\n')}</div>
</section>
<section id="labs" data-counts="points">
<h2>Then: the cores of the labs</h2>
<p>Each lab also has optional steps, for later. All steps together: <span class="count"></span></p>
<div class="way">${inSuggestedOrder(labs).map(labGroup).join('\n')}</div>
</section>
<section id="incidents" data-counts="incidents">
<h2>Whenever you like: incidents <span class="count"></span></h2>
<p>A cluster is broken, and you find out why, with kubectl in your browser. You need no finished lab.
<a href="incidents.html">Incidents</a> has the rules, and <a href="incidents.html#finding-faults">a method</a> for finding
faults. After the shop lessons, begin with <a href="incident-19.html">Monday</a>, in which you put the shop into
production.</p>
<details><summary>All incidents</summary><ul>${incidentLinks.join('')}</ul></details>
</section>
</div>`
}

function chapterGroup(chapter: Chapter): string {
  const links = stopsOf(chapter).map((stop) => {
    const name = escapeHtml(stop.kind === 'shop' ? `Shop: ${stop.title}` : `${stop.number}. ${stop.title}`)
    const optional = stop.kind === 'shop' ? ' data-optional' : ''
    return `<li><a href="${lessonPage(stop)}" data-lesson-id="${stop.id}"${optional}>${name}</a></li>`
  })
  if (chapter.partEnding)
    links.push(`<li><a href="${partEndingPage(chapter)}" data-optional>${PART_NAMES[chapter.part]}: the end</a></li>`)
  const list = `<ul>${introduction(openingPage(chapter))}${links.join('')}</ul>`
  return group(escapeHtml(chapter.title), 'lessons', timeOfChapters([chapter]), list)
}

function labGroup(lab: Lab): string {
  const lists = `<ul>${introduction(`lab-${lab.number}.html`)}</ul>${stepLists(lab)}`
  return group(`Lab ${lab.number}: ${escapeHtml(lab.title)}`, 'steps', timeOf(coreSteps(lab)), lists)
}

function introduction(page: string): string {
  return `<li><a class="introduction" href="${page}" data-optional>Introduction</a></li>`
}

function group(title: string, counts: string, time: string, content: string): string {
  const summary = `<summary>${title} <span class="count"></span> <small>${time}</small></summary>`
  return `<details data-counts="${counts}">${summary}${content}</details>`
}
