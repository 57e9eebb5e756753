/**
 * Marks the lessons, steps and incidents that are passed in this browser, wherever a page lists them, and counts them.
 */
import { markPassedLessons } from '../../editor/page/saved-lessons.ts'
import { stepStatus } from '../../editor/page/saved-work.ts'
import { isIncidentSolved } from '../../incidents/page/saved-game.ts'

export function markProgress(): void {
  markPassedLessons()
  for (const link of document.querySelectorAll<HTMLAnchorElement>(
    ':is(#contents, .steps, .map, .lab-progress ul) a[href^="lab-"]',
  )) {
    const [, step] = /^lab-(\d+\.\d+)\.html$/.exec(link.getAttribute('href')!) ?? []
    mark(link, step !== undefined && stepStatus(step) === 'passed', 'Passed')
  }
  for (const link of document.querySelectorAll<HTMLElement>('[data-incident]')) {
    mark(link, isIncidentSolved(link.dataset.incident!), 'Solved')
  }
  for (const group of document.querySelectorAll<HTMLElement>('[data-counts]')) {
    const sumOf = (selector: string) =>
      [...group.querySelectorAll<HTMLElement>(selector)].reduce(
        (sum, link) => sum + Number(link.dataset.points ?? 1),
        0,
      )
    const counted = 'li a:not([data-optional])'
    const count = `${sumOf(`${counted}.passed`)} of ${sumOf(counted)} ${group.dataset.counts}`
    group.querySelector('.count')!.textContent = count
  }
  for (const lab of document.querySelectorAll('.lab-progress')) showNextStep(lab)
}

function showNextStep(lab: Element): void {
  const next = lab.querySelector('[data-required]:not(.passed)')
  lab.classList.toggle('finished', !next)
  if (!next || !lab.querySelector('.passed')) return
  const button = lab.querySelector('.begin')!
  button.setAttribute('href', next.getAttribute('href')!)
  button.textContent = `Continue with step ${next.textContent}`
}

function mark(link: HTMLElement, isPassed: boolean, description: string): void {
  link.classList.toggle('passed', isPassed)
  link.setAttribute('aria-description', isPassed ? description : '')
}
