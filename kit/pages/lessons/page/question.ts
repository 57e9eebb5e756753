/** A question that the reader commits to. The first click counts, and the right answer is shown only afterwards. */

export interface AskedQuestion {
  readonly element: HTMLElement
  /** Shows this answer as the reader's, and takes no other. */
  choose(answer: number): void
  /** Marks the right answer. */
  reveal(): void
}

export function askQuestion(element: HTMLElement, onAnswer: (answer: number) => void): AskedQuestion {
  const buttons = [...element.querySelectorAll<HTMLElement>('.answer')]
  const right = Number(element.dataset.right)
  let chosen: number | undefined

  function choose(answer: number): void {
    chosen = answer
    for (const [at, button] of buttons.entries()) {
      button.setAttribute('aria-disabled', 'true')
      button.setAttribute('aria-pressed', String(at === answer))
    }
  }

  for (const [at, button] of buttons.entries()) {
    button.addEventListener('click', () => {
      if (chosen !== undefined) return
      choose(at)
      onAnswer(at)
    })
  }
  return {
    element,
    choose,
    reveal() {
      element.classList.add('revealed')
      buttons[right]!.classList.add('right')
      const reply = chosen === right ? 'Right.' : `Not quite. Answer ${right + 1} is right.`
      element.querySelector('.reply')!.textContent = reply
    },
  }
}
