/** The front page: one sentence, one button, a living cluster, the chapters, and four doors to all else. */
import { type Chapter, PART_TITLES } from '#course/lessons/lesson.ts'
import { escapeHtml } from '../escape-html.ts'
import { lessonPage, openingPage } from '../lessons/chapter-data.ts'
import { livingClusterMarkup } from './living-cluster-markup.ts'

const DOORS = [
  [
    'map.html#labs',
    'Labs',
    'Go deeper. Six labs rebuild each component as it really is: Raft, preemption, rolling updates.',
  ],
  ['map.html#incidents', 'Incidents', "Find the fault. You get a broken cluster, a colleague's report, and kubectl."],
  ['playground.html', 'Playground', 'Just look. Break a running cluster, wind it back, and ask why.'],
  ['teaching.html', 'Teachers', 'Teach it: a workshop of three hours or two days, or a term with grades.'],
] as const

/** @param hasPage an edition for the classroom lacks some pages */
export function frontPage(chapters: readonly Chapter[], hasPage: (file: string) => boolean): string {
  const first = chapters[0]?.lessons[0]
  const doors = DOORS.filter(([link]) => hasPage(link.split('#')[0]!)).map(
    ([link, title, text]) => `<li><a href="${link}"><b>${title}</b> <span>${text}</span></a></li>`,
  )
  return `<div class="front">
<div class="hero">
<div>
<h1>Build Kubernetes yourself</h1>
<p class="lead">Begin with one line of code, and run a shop on it ten minutes later. Watch it fail as the world gets
harder, and fix it until your own cluster gets the shop through a bad day.</p>
<p><a class="begin" id="start" href="${first ? lessonPage(first) : 'map.html#labs'}">Start</a></p>
<p class="notes">In your browser, in TypeScript. No installation, no account.</p>
</div>
${livingClusterMarkup(chapters)}
</div>
${chapters.length > 0 ? chapterCards(chapters) : ''}
<h2>More to do</h2>
<ul class="cards doors">${doors.join('\n')}</ul>
</div>`
}

function chapterCards(chapters: readonly Chapter[]): string {
  const parts = [...new Set(chapters.map(({ part }) => part))].map((part) => {
    const cards = chapters.filter((chapter) => chapter.part === part).map(chapterCard)
    return `<h2>${PART_TITLES[part]}</h2>\n<ul class="cards chapters">${cards.join('\n')}</ul>`
  })
  return parts.join('\n')
}

function chapterCard(chapter: Chapter): string {
  const { id, title, subtitle, lessons } = chapter
  return `<li><a href="${openingPage(chapter)}" data-chapter-card="${id}"><b>${escapeHtml(title)}</b>
<span>${escapeHtml(subtitle)}</span>
<small>${lessons.length} lessons</small><i></i></a></li>`
}
