/**
 * A question that the reader commits to. The first click counts. Afterwards, the question shrinks to a reply to that
 * choice.
 */
import { button } from '#pages/elements.ts'

export interface AskedQuestion {
  readonly element: HTMLElement
  /** Acts on a click that came while the page was loading, unless an answer was chosen before. */
  takeEarlyClick(): void
  /** Shows this answer as the reader's, and takes no other. */
  choose(answer: number): void
  /** Replies to the reader's answer. Without one, it tells the right answer. */
  reveal(): void
}

export function askQuestion(element: HTMLElement, onAnswer: (answer: number) => void): AskedQuestion {
  const buttons = [...element.querySelectorAll<HTMLElement>('.answer')]
  /** One for each answer, and the last for a reader without an answer. */
  const replies = [...element.querySelectorAll('template')]
  const reply = element.querySelector<HTMLElement>('.reply')!
  const right = Number(element.dataset.right)
  let chosen: number | undefined

  function choose(answer: number): void {
    chosen = answer
    for (const [at, each] of buttons.entries()) {
      each.setAttribute('aria-disabled', 'true')
      each.setAttribute('aria-pressed', String(at === answer))
    }
  }

  function reveal(): void {
    if (element.matches('.revealed')) return
    const hadFocus = element.contains(document.activeElement)
    const unfold = () => toggle.setAttribute('aria-expanded', String(element.classList.toggle('unfolded')))
    const toggle = button('The question', unfold, { class: 'link', 'aria-expanded': 'false' })
    element.classList.add('revealed')
    buttons[right]!.classList.add('right')
    reply.replaceChildren(replies.at(chosen ?? -1)!.content.cloneNode(true), ' ', toggle)
    if (hadFocus) reply.focus({ preventScroll: true })
  }

  for (const [at, each] of buttons.entries()) {
    each.addEventListener('click', () => {
      if (chosen !== undefined || element.matches('.revealed')) return
      choose(at)
      onAnswer(at)
    })
  }
  element.classList.add('asked')
  return {
    element,
    choose,
    reveal,
    takeEarlyClick: () => element.querySelector<HTMLElement>('.answer[aria-pressed="true"]')?.click(),
  }
}
