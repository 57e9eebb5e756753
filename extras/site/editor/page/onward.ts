/** What follows a pass: the explanation of our solution, and one button that leads through the core to its ending. */
import type { Lab, Step } from '#course/catalog.ts'
import { html } from '#pages/elements.ts'
import type { Texts } from '../../course-data/lab-data.ts'
import { stepStatus } from '../../saved-work/page/saved-results.ts'
import { isStatusCurrent } from './verdict.ts'

/** @param screen has the template of `guides/step-screen.ts` */
export function createOnward(lab: Lab, step: Step, screen: HTMLElement, labTexts: () => Texts) {
  const element = html('span', { id: 'onward' })
  const explanation = html('a', { href: `read-${step.id}.html?answers` }, 'Read the explanation')

  function control(): Node {
    const core = lab.core.steps
    const at = core.indexOf(step.id)
    if (at < 0) return screen.querySelector<HTMLTemplateElement>('#next-link')!.content.cloneNode(true)
    // A step that was skipped comes last.
    const nextId = [...core.slice(at), ...core.slice(0, at)].find((id) => stepStatus(id) !== 'passed')
    const next = lab.steps.find(({ id }) => id === nextId)
    if (!next)
      return html('a', { class: 'begin', href: `lab-${lab.number}-end.html` }, `Finish the core of lab ${lab.number}`)
    return html('a', { class: 'begin', href: `lab-${next.id}.html` }, `Next: ${next.id} ${next.title}`)
  }

  return {
    element,
    refresh(): void {
      const hasPassed = stepStatus(step.id) === 'passed'
      const next = html('span', {}, ...(hasPassed ? [explanation.cloneNode(true), ' ', control()] : []))
      // The way on stays open after a change, but the page no longer recommends it.
      if (hasPassed && !isStatusCurrent(lab, step, labTexts())) next.querySelector('.begin')?.classList.remove('begin')
      // A link that is replaced between the press and the release of a button would lose the click.
      if (next.innerHTML !== element.innerHTML) element.replaceChildren(...next.childNodes)
    },
  }
}
