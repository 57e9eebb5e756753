/** A tap on a term shows its definition beside it. Without scripts, the same link leads to the glossary. */
import { html } from '#pages/elements.ts'

const GAP_PIXELS = 8

export function offerDefinitions(): void {
  const card = html('div', { id: 'definition', popover: 'auto', role: 'note' })
  document.querySelector('main')!.append(card)
  for (const term of document.querySelectorAll<HTMLElement>('.glossary-term')) {
    term.addEventListener('click', (event) => {
      event.preventDefault()
      const [name = '', meaning = ''] = term.title.split(/: (.*)/)
      card.replaceChildren(html('b', {}, name), ' ', meaning)
      card.showPopover()
      placeBeside(card, term.getBoundingClientRect())
      addEventListener('scroll', () => card.hidePopover(), { capture: true, once: true })
    })
  }
}

function placeBeside(card: HTMLElement, { left, top, bottom }: DOMRect): void {
  const fitsBelow = bottom + GAP_PIXELS + card.offsetHeight < innerHeight
  card.style.top = `${fitsBelow ? bottom + GAP_PIXELS : top - GAP_PIXELS - card.offsetHeight}px`
  card.style.left = `${Math.min(left, document.documentElement.clientWidth - card.offsetWidth - GAP_PIXELS)}px`
}
