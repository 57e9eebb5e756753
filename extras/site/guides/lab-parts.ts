/**
 * Adds HTML to the pages that are made from a lab's guide:
 *
 * - the lab's first page and its last one get a card with the core, the extensions, and a button that starts the lab;
 * - each page gets a link to its twin in the book;
 * - the first page, and the page of a step that has a chapter, get a link to that chapter's lessons.
 *
 * The HTML is the same for all readers. In the browser, `site/page/progress.ts` marks the steps that have passed, and points
 * the button to the next one. The classes `if-finished` and `unless-finished` say when an element is shown.
 */

import type { Lab, Step } from '#course/catalog.ts'
import { coreSteps, inLearningOrder, isInCore, labAfter, timeOf } from '#course/core.ts'
import { firstTaskSentence } from '#course/first-task.ts'
import type { Chapter } from '#lessons/engine/lesson.ts'
import { TO_LESSONS } from '#loading/ways-in.mjs'
import { escapeHtml } from '#pages/escape-html.ts'
import { openingPage } from '../course-data/chapter-data.ts'

export interface LabInCourse {
  readonly lab: Lab
  readonly labs: readonly Lab[]
  readonly chapters: readonly Chapter[]
}

/** @param html the guide's text for the page with this file name */
export function withLabParts(html: string, file: string, { lab, labs, chapters }: LabInCourse): string {
  const twin = `<p class="to-book"><a href="${file.replace('lab-', 'read-')}">Read this page in the book</a></p>`
  // With a function as the replacement, a `$` in the addition has no special meaning.
  const afterTitle = (addition: string) => html.replace('</h1>', (end) => `${end}\n${twin}\n${addition}`)
  if (file === `lab-${lab.number}.html`) {
    const card = coreCard(lab, labs, linkToLessons(chapters.find((each) => each.lab === lab.name)))
    return afterTitle('').replace(/(?=<h2 id="before-you-begin")|$/, () => card)
  }
  if (file === `lab-${lab.number}-questions.html`) return afterTitle(coreCard(lab, labs, ''))
  return afterTitle(linkToLessons(chapters.find(({ step }) => file === `lab-${step}.html`)))
}

export function endingPage({ number }: Lab): string {
  return `lab-${number}-end.html`
}

/** A small card with a bar, which shows how much of the lab's core has passed. */
export function labCard(lab: Lab): string {
  const steps = coreSteps(lab)
  return `<li><a href="lab-${lab.number}.html" data-core="${lab.core.steps.join(' ')}"><span>Lab ${lab.number}</span>
<b>${escapeHtml(lab.title)}</b> <small>${steps.length} steps, ${timeOf(steps)}</small><i></i></a></li>`
}

/** The steps of the core, and below them the others, folded. */
export function stepLists(lab: Lab): string {
  const others = inLearningOrder(lab).filter((step) => !isInCore(lab, step))
  const listOf = (steps: readonly Step[]) => `<ul>${steps.map((step) => stepItem(lab, step)).join('')}</ul>`
  return `${listOf(coreSteps(lab))}
<details class="extensions"><summary>Optional steps. A ★ means advanced</summary>${listOf(others)}</details>`
}

function stepItem(lab: Lab, step: Step): string {
  const { id, title, star, points, hours } = step
  const attributes = `data-points="${points}"${isInCore(lab, step) ? ' data-required' : ''}`
  const time = hours === undefined ? '' : ` <small>${hours}&nbsp;h</small>`
  return `<li><a href="lab-${id}.html" ${attributes}>${id} ${escapeHtml(title)}${star ? '&nbsp;★' : ''}</a>${time}</li>`
}

/** @param offer HTML for those who have not finished the core */
function coreCard(lab: Lab, labs: readonly Lab[], offer: string): string {
  const [firstId] = lab.core.steps
  const { firstTask } = lab.core
  const time = timeOf(coreSteps(lab))
  const next = labAfter(labs, lab)
  const onward = next
    ? `<a class="begin" href="lab-${next.number}.html">Go on with lab ${next.number}: ${escapeHtml(next.title)}</a>`
    : '<a class="begin" href="map.html">Open the map</a>'
  return `<section class="lab-progress" data-counts="steps">
<h2><span class="unless-finished">The core of lab ${lab.number}</span>
<span class="if-finished">You have finished the core of lab ${lab.number}</span>
<span class="count"></span></h2>
<div class="unless-finished">
${firstTask ? `<p class="unless-begun">${escapeHtml(firstTaskSentence(firstTask))}.</p>` : ''}
<p><a class="begin" href="lab-${firstId}.html">Start with step ${firstId}</a></p>
<p>These steps hold the lab's big ideas.${time && ` We estimate ${time} for all of them.`}</p>
</div>
<div class="if-finished">
<p>${escapeHtml(lab.core.built)} <a href="${endingPage(lab)}">The end of the core</a> leads to an experiment with your code.</p>
<p>${onward}</p>
</div>
${stepLists(lab)}
<div class="unless-finished">${offer}</div>
</section>
`
}

function linkToLessons(chapter: Chapter | undefined): string {
  if (!chapter) return ''
  const link = `<a href="${openingPage(chapter)}">${escapeHtml(chapter.title)}</a>`
  return `<p>${TO_LESSONS.words} of the chapter ${link}.</p>\n`
}
