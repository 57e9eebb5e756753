/** The list of all puzzles, the screen of each one, and what the search knows about them. */

import { escapeHtml } from '#pages/escape-html.ts'
import { readingPage } from '#pages/guides/book.ts'
import type { Section } from '#pages/search/sections.ts'
import type { ListedPage, PlannedPage } from '../frame/page-frame.ts'
import { puzzleMarkup } from './puzzle-markup.ts'
import { LIST_PAGE, puzzlePage, TIME_OF_LEVEL, type Trail, type TrailStop } from './trail.ts'

const COMPONENT_OF_LAB = ['etcd', 'API server', 'scheduler', 'controllers', 'kubelet', 'kube-proxy']
const INTRODUCTION =
  'In each puzzle, something in Kubernetes goes wrong for a small web shop, and you repair it. You either change a few lines of TypeScript (plain JavaScript works, too), or choose the shop’s settings with switches. You need not know Kubernetes, or read anything first.'
/** Whoever searches for "puzzle" wants the list, and not the manual. */
const WEIGHT_OF_LIST = 3

export function trailPages(trail: Trail): (PlannedPage & ListedPage)[] {
  if (trail.length === 0) return []
  const screens = trail.map((stop) => ({ file: puzzlePage(stop), title: stop.title, html: () => screen(trail, stop) }))
  const pages = [{ file: LIST_PAGE, title: 'All puzzles', html: () => list(trail) }, ...screens]
  return pages.map((page) => ({ ...page, chapter: 'Puzzles', isWide: true }))
}

/** A search for a subject should find its chapter, so only the list is a result. */
export function trailSections(trail: Trail): Section[] {
  if (trail.length === 0) return []
  return [{ page: 'Puzzles', heading: 'All puzzles', link: LIST_PAGE, text: INTRODUCTION, weight: WEIGHT_OF_LIST }]
}

function screen(trail: Trail, stop: TrailStop): string {
  const number = trail.indexOf(stop) + 1
  const next = trail[number]
  const links = `<nav class="puzzle-links" aria-label="Puzzles"><span>${number} of ${trail.length} · ${stop.level}</span>
<a href="${LIST_PAGE}">All puzzles</a> <a href="${readingPage(stop.id)}">Chapter</a>
${next ? `<a rel="next" href="${puzzlePage(next)}">Next</a>` : ''}</nav>`
  return puzzleMarkup(trail, stop, { heading: `<h1>${escapeHtml(stop.title)}</h1>`, links })
}

function list(trail: Trail): string {
  const entry = (stop: TrailStop) =>
    `<li><a href="${puzzlePage(stop)}"><span>${trail.indexOf(stop) + 1}</span> <b>${escapeHtml(stop.title)}</b>
<small>${subjectOf(stop)}</small></a></li>`
  const levels = Object.entries(TIME_OF_LEVEL).map(([level, time]) => {
    const entries = trail.filter((stop) => stop.level === level).map(entry)
    return `<h2>${level} <small>We estimate ${time} for each.</small></h2>\n<ul>${entries.join('\n')}</ul>`
  })
  return `<div class="trail" data-counts="solved">
<h1>Puzzles <small class="count"></small></h1>
<p>${INTRODUCTION}</p>
${levels.join('\n')}
</div>`
}

function subjectOf({ id, task }: TrailStop): string {
  return 'recording' in task ? `${id} · switches, no code` : `${COMPONENT_OF_LAB[Number.parseInt(id, 10) - 1]} · code`
}
