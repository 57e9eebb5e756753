/** Hints, one after the other, and then the solution. */
import type { Step } from '#course/catalog.ts'
import { hintsOf, stagesOf } from '#course/runner/hints/choose-hints.ts'
import { html } from '../../elements.ts'
import type { LabData, SolutionText, SolutionTexts } from '../lab-data.ts'
import { highlighted } from './code-view.ts'
import { withInlineCode } from './inline-code.ts'
import { loadJson } from './start-worker.ts'

/** @param currentPart the symbol of the part that fails, or of the next one. The learner can choose another */
export function createHelp(data: LabData, step: Step, currentPart: () => string | undefined) {
  const { lab, hasSolutions } = data
  const panel = html('div', { class: 'help', 'aria-live': 'polite' })
  const button = html('button', { type: 'button', id: 'hint' })
  const parts = data.tasks.filter((task) => task.step === step.id && !task.isChore).map(({ symbol }) => symbol)
  const symbols = stagesOf(step).length > 0 ? stagesOf(step) : parts
  const choice = html('select', {
    id: 'hint-part',
    'aria-label': 'The function that the hints are about',
  }) as HTMLSelectElement
  /** How many hints are shown, by the part that they are about. */
  const counts = new Map<string, number>()
  let offersSolution = hasSolutions
  const showButton = () => {
    const symbol = choice.value
    const { texts } = hintsOf(lab, step, symbol)
    const shown = counts.get(symbol) ?? 0
    const hasMore = shown < texts.length
    const hint = `Show hint ${shown + 1} of ${texts.length} for ${symbol}`
    button.textContent = hasMore ? hint : 'Show the solution of the whole step'
    button.hidden = symbol === '' || (!hasMore && !offersSolution)
  }
  const refresh = () => {
    const current = currentPart() ?? ''
    const options = [...new Set([current, ...symbols])].sort((a, b) => symbols.indexOf(a) - symbols.indexOf(b))
    choice.replaceChildren(...options.map((value) => html('option', { value }, value || 'Choose a function')))
    choice.value = current
    showButton()
  }
  choice.addEventListener('change', showButton)
  /** The focus goes there: the text comes into view, and a second press of a key reveals nothing more. */
  const add = (title: string, ...text: HTMLElement[]) => {
    const heading = html('h3', { tabindex: -1 }, title)
    panel.append(heading, ...text)
    heading.focus({ preventScroll: true })
    heading.scrollIntoView()
  }
  button.addEventListener('click', async () => {
    const symbol = choice.value
    const shown = counts.get(symbol) ?? 0
    const next = hintsOf(lab, step, symbol).texts[shown]
    if (next) {
      add(`${symbol}: ${next.level}`, ...next.text.split('\n').map(paragraph))
      counts.set(symbol, shown + 1)
      showButton()
    } else {
      offersSolution = false
      showButton()
      const texts = await loadJson<SolutionTexts>(`lab-${lab.number}-solutions`)
      const remark = html('p', {}, 'Your code may look different: the tests check only what it does.')
      add('The solution', remark, ...(texts[step.id] ?? []).flatMap(solutionText))
    }
  })
  return { elements: [panel, html('p', {}, choice, ' ', button)], refresh }
}

function paragraph(text: string): HTMLElement {
  return html('p', {}, ...withInlineCode(text))
}

function solutionText({ symbol, path, text, isHelper }: SolutionText): HTMLElement[] {
  const remark = isHelper ? ', a helper function of the solution' : ''
  return [html('p', {}, html('b', {}, symbol), `${remark} (${path})`), highlighted(text)]
}
