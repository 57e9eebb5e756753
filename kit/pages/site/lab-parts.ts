/** What the pages of a lab have beyond its guide. `page/progress.ts` marks the steps and moves the button. */
import type { Chapter } from '#course/lessons/lesson.ts'
import type { Lab } from '#course/runner/catalog.ts'
import { escapeHtml } from '../escape-html.ts'
import { openingPage } from '../lessons/chapter-data.ts'

export interface LabInCourse {
  readonly lab: Lab
  readonly labs: readonly Lab[]
  readonly chapters: readonly Chapter[]
}

/** @param html the guide's text for the page with this file name */
export function withLabParts(html: string, file: string, { lab, labs, chapters }: LabInCourse): string {
  const after = (tag: string, part: string) => html.replace(tag, () => `${tag}\n${part}`)
  if (file === `lab-${lab.number}.html`) return after('</p>', labOpening(lab, chapters))
  if (file === `lab-${lab.number}-questions.html`) return after('</h1>', labEnding(lab, labs))
  const chapter = chapters.find(({ step }) => file === `lab-${step}.html`)
  return after('</h1>', lessonsFirst(chapter))
}

function labOpening(lab: Lab, chapters: readonly Chapter[]): string {
  const chapter = chapters.find((each) => each.lab === lab.name)
  return stepList(
    lab,
    `${lessonsFirst(chapter)}
<p>Each step has a guide, an editor and tests. You can begin with any step: the solution stands in for the rest. Steps
with ★ are optional.</p>`,
  )
}

function labEnding(lab: Lab, labs: readonly Lab[]): string {
  const next = labs.find(({ number }) => number === lab.number + 1)
  const onward = next ? `<a href="lab-${next.number}.html">lab ${next.number}, ${escapeHtml(next.title)}</a>` : ''
  return stepList(
    lab,
    `<p class="if-finished">All required steps pass. The questions and incidents below test what you have learned. Then
go on with ${onward || 'another lab'}, or see <a href="map.html#labs">all your points</a>.</p>`,
  )
}

function lessonsFirst(chapter: Chapter | undefined): string {
  if (!chapter) return ''
  const link = `<a href="${openingPage(chapter)}">${escapeHtml(chapter.title)}</a>`
  return `<p>Is this component new to you? Begin with the lessons of the chapter ${link}.</p>\n`
}

function stepList({ number, steps }: Lab, words: string): string {
  const items = steps.map(({ id, title, star, whole, points }) => {
    const marks = `data-points="${points}"${star || whole ? '' : ' data-required'}`
    return `<li><a href="lab-${id}.html" ${marks}>${id} ${escapeHtml(title)}${star ? ' ★' : ''}</a></li>`
  })
  return `<section class="lab-progress" data-counts="points">
<h2><span class="unless-finished">The steps of lab ${number}</span>
<span class="if-finished">You have finished lab ${number}</span>
<span class="count"></span></h2>
<p class="unless-finished"><a class="begin" href="lab-${steps[0]!.id}.html">Start with step ${steps[0]!.id}</a></p>
${words}
<ul>${items.join('')}</ul>
</section>
`
}
