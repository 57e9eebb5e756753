/** The one button that follows a pass. It leads through the lab's core first, and at last to the core's ending. */
import type { Lab, Step } from '#course/catalog.ts'
import { button, html } from '../../elements.ts'
import { stepStatus } from './saved-work.ts'

/** @param screen has the templates of `site/step-screen.ts` */
export function createOnward(lab: Lab, step: Step, screen: HTMLElement) {
  const copyOf = (id: string) => screen.querySelector<HTMLTemplateElement>(`#${id}`)!.content.cloneNode(true)
  const element = html('span', { id: 'onward' })
  const ending = html('div', { id: 'ending' })

  function showEnding(): void {
    ending.replaceChildren(copyOf('core-ending'))
    ending.querySelector('h2')!.focus()
  }

  function control(): Node {
    const core = lab.core.steps
    const at = core.indexOf(step.id)
    if (at < 0) return copyOf('next-link')
    // A step that was skipped comes last.
    const nextId = [...core.slice(at), ...core.slice(0, at)].find((id) => stepStatus(id) !== 'passed')
    const next = lab.steps.find(({ id }) => id === nextId)
    if (!next) return button(`Finish the core of lab ${lab.number}`, showEnding, { class: 'begin' })
    return html('a', { class: 'begin', href: `lab-${next.id}.html` }, `Next: ${next.id} ${next.title}`)
  }

  return {
    element,
    /** It takes the place of the demo. */
    ending,
    refresh(): void {
      element.replaceChildren(stepStatus(step.id) === 'passed' ? control() : '')
      ending.replaceChildren()
    },
  }
}
