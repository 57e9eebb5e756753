/** The column with a lesson's text. Nothing lies over the text, and a line below it says when it goes on. */
import { button } from '#pages/elements.ts'

/** The margin below the last paragraph is no text. */
const MARGIN_PIXELS = 16

export function watchText(): void {
  const article = articleOf()
  const scrollOn = () => article.scrollBy({ top: 0.8 * article.clientHeight, behavior: 'smooth' })
  // The keyboard scrolls the article itself.
  const more = button('', scrollOn, { id: 'more-text', tabindex: -1 })
  const refresh = () => {
    more.classList.toggle('shown', article.scrollHeight - article.scrollTop - article.clientHeight > MARGIN_PIXELS)
    more.textContent = pixelsToTask(article) > MARGIN_PIXELS ? '↓ Your task is below' : '↓ The text goes on'
  }
  const observer = new ResizeObserver(refresh)
  for (const element of [article, ...article.children]) observer.observe(element)
  article.addEventListener('scroll', refresh)
  article.after(more)
}

/** Scrolls until the task is in view, but not past the reply to the question. */
export function scrollToIdea(question: HTMLElement): void {
  const article = articleOf()
  const toReply = question.getBoundingClientRect().top - article.getBoundingClientRect().top - MARGIN_PIXELS
  article.scrollBy({ top: Math.min(toReply, Math.max(0, pixelsToTask(article) + MARGIN_PIXELS)), behavior: 'smooth' })
}

function articleOf(): HTMLElement {
  return document.querySelector('#text-pane article')!
}

/** How far the end of the task lies below the view. */
function pixelsToTask(article: HTMLElement): number {
  const task = article.querySelector('#idea > blockquote, .task')
  return (task?.getBoundingClientRect().bottom ?? 0) - article.getBoundingClientRect().bottom
}

export function scrollToAfterwards(): void {
  document.getElementById('afterwards')!.scrollIntoView({ block: 'nearest' })
}
