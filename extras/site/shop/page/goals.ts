/** The text of a shop lesson while it is played: goals that tick, hints, and the answer. */
import type { ShopFlow } from '#lessons/shop/flow/shop-flow.ts'
import type { ShopView } from '#lessons/shop/view.ts'
import { button, html } from '#pages/elements.ts'
import { createHintButton } from '../../lessons/page/hints.ts'
import { markPassedLessons } from '../../saved-work/page/saved-lessons.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'
import { askBeforeLosing } from '../../saved-work/page/storage-notice.ts'

export interface Goals {
  show(view: ShopView): void
}

export function createGoals(flow: ShopFlow, actions: { begin(): void; startAgain(): void }): Goals {
  const screen = document.getElementById('lesson')!
  const list = document.getElementById('goals')!
  const items = [...list.children] as HTMLElement[]
  const status = html('p', { class: 'for-screen-readers', role: 'status' })
  const hintCount = document.getElementById('hints')!.childElementCount
  let reached = 0

  function showRecord(): void {
    const { passed } = flow.record()
    screen.classList.toggle('passed', passed)
    document.getElementById('next')!.textContent = passed ? 'Next →' : 'Skip →'
    markPassedLessons()
  }

  function showAnswer(): void {
    const answer = document.getElementById('answer')!
    flow.showAnswer()
    answer.hidden = false
    answer.scrollIntoView({ block: 'nearest' })
  }

  function tick(): void {
    status.textContent = `${reached} of ${items.length} goals are reached.`
    items[reached]?.scrollIntoView({ block: 'nearest' })
    if (reached < items.length) return
    showRecord()
    document.getElementById('afterwards')!.scrollIntoView({ block: 'nearest', behavior: 'smooth' })
  }

  list.after(status)
  for (const begin of list.querySelectorAll('button')) begin.addEventListener('click', actions.begin)
  document.getElementById('help')!.append(
    createHintButton(
      () => flow.record().hints,
      () => flow.showHint(hintCount),
    ),
    button('Show the answer', showAnswer, { id: 'show-answer' }),
    button('Start again', actions.startAgain, { id: 'start-again' }),
  )
  showRecord()
  onStorageChange(showRecord)
  // The goals belong to this cluster, which ends with the page.
  askBeforeLosing(() => reached > 0 && !flow.record().passed)

  return {
    show(view) {
      for (const [at, item] of items.entries()) {
        const isNext = at === view.reached
        const state = at < view.reached ? 'reached' : !isNext ? 'later' : view.isInFault ? 'playing' : 'next'
        const missing = item.querySelector('.missing')!
        const words = (isNext && view.missing) || ''
        item.dataset.state = state
        if (missing.textContent !== words) missing.textContent = words
      }
      const hasTicked = view.reached > reached
      reached = view.reached
      if (hasTicked) tick()
    },
  }
}
