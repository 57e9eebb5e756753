/**
 * Marks the lessons, steps, incidents and puzzles that are passed in this browser, wherever a page lists them, and counts them.
 */
import { readBookmark } from '../../book/page/bookmarks.ts'
import { isPuzzleSolved } from '../../puzzle/page/saved-puzzles.ts'
import { isIncidentSolved } from '../../saved-work/page/saved-game.ts'
import { markPassedLessons } from '../../saved-work/page/saved-lessons.ts'
import { stepStatus } from '../../saved-work/page/saved-results.ts'

export function markProgress(): void {
  markPassedLessons()
  for (const link of document.querySelectorAll<HTMLAnchorElement>(
    ':is(#contents, .lesson-progress, .map, .lab-progress ul:not(.cards)) a[href^="lab-"]',
  )) {
    const step = stepOf(link)
    mark(link, step !== undefined && stepStatus(step) === 'passed', 'Passed')
  }
  for (const link of document.querySelectorAll<HTMLElement>('[data-incident]')) {
    mark(link, isIncidentSolved(link.dataset.incident!), 'Solved')
  }
  for (const link of document.querySelectorAll<HTMLElement>(':is(#contents, .trail li) a[href^="puzzle-"]')) {
    mark(link, isPuzzleSolved(link.getAttribute('href')!.replace(/^puzzle-|\.html$/g, '')), 'Solved')
  }
  for (const group of document.querySelectorAll<HTMLElement>('[data-counts]')) showCount(group)
  for (const lab of document.querySelectorAll('.lab-progress')) showNextStep(lab)
  for (const card of document.querySelectorAll<HTMLElement>('[data-core]')) showCore(card)
  showPlaceInMap()
}

function stepOf(link: Element): string | undefined {
  return /^lab-(\d+\.\d+)\.html$/.exec(link.getAttribute('href')!)?.[1]
}

function showCore(card: HTMLElement): void {
  const steps = card.dataset.core!.split(' ')
  const passed = steps.filter((step) => stepStatus(step) === 'passed').length
  if (passed === 0) return
  const isFinished = passed === steps.length
  card.style.setProperty('--done', `${(100 * passed) / steps.length}%`)
  card.classList.toggle('finished', isFinished)
  card.querySelector('small')!.textContent = isFinished ? 'finished ✔' : `${passed} of ${steps.length} passed`
}

/** A lab counts the steps of its core, and all labs together count their points. */
function showCount(group: HTMLElement): void {
  const unit = group.dataset.counts
  const links = [
    ...group.querySelectorAll<HTMLElement>(unit === 'steps' ? '[data-required]' : 'li a:not([data-optional])'),
  ]
  const passed = links.filter((link) => link.matches('.passed'))
  const sumOf = (some: readonly HTMLElement[]) =>
    some.reduce((sum, link) => sum + (unit === 'points' ? Number(link.dataset.points) : 1), 0)
  group.querySelector('.count')!.textContent = `${sumOf(passed)} of ${sumOf(links)} ${unit}`
  group.classList.toggle('begun', passed.length > 0)
  group.classList.toggle('finished', passed.length === links.length)
}

function showNextStep(lab: Element): void {
  const open = [...lab.querySelectorAll('[data-required]:not(.passed)')]
  const begun = open.find((link) => (stepStatus(stepOf(link) ?? '') ?? 'not begun') !== 'not begun')
  const next = begun ?? (lab.matches('.begun') ? open[0] : undefined)
  if (!next) return
  lab.querySelector('.unless-begun')?.remove()
  const button = lab.querySelector('.begin')!
  button.setAttribute('href', next.getAttribute('href')!)
  button.textContent = `Continue with step ${next.textContent}`
}

/**
 * The reader is in the lab of the step that they had open last, unless its core is finished. Otherwise, they are in the
 * furthest chapter or core that is under way, or in the one after the last finished one.
 */
function showPlaceInMap(): void {
  const groups = [...document.querySelectorAll<HTMLDetailsElement>('.map .way > details')]
  const step = readBookmark('step')
  const here =
    groups.find((group) => step && group.matches(`:not(.finished):has([href="${step.file}"])`)) ??
    groups.findLast((group) => group.matches('.begun:not(.finished)')) ??
    groups[groups.findLastIndex((group) => group.matches('.finished')) + 1] ??
    groups.find((group) => !group.matches('.finished'))
  for (const group of groups) group.classList.toggle('here', group === here)
  if (here) here.open = true
}

function mark(link: HTMLElement, isPassed: boolean, description: string): void {
  link.classList.toggle('passed', isPassed)
  link.setAttribute('aria-description', isPassed ? description : '')
}
