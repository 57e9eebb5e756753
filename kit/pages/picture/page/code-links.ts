/** Links from the picture to the labs. They open in a new tab, because a page that is left loses its cluster. */
import { html } from '../../elements.ts'
import type { StepsOfFunctions } from '../overview.ts'

/** The build of the site defines it. Other pages have no labs beside them, and show only names. */
declare const STEPS: StepsOfFunctions | undefined

const steps = typeof STEPS === 'undefined' ? undefined : STEPS

/** To the step that teaches a function, and to the function in its file. */
export function functionLinks(symbol: string | undefined): HTMLElement | string {
  if (!symbol) return ''
  if (!steps || !Object.hasOwn(steps, symbol)) return html('span', { class: 'symbol' }, symbol)
  const { step, file } = steps[symbol]!
  const page = `lab-${step}.html`
  return html(
    'span',
    { class: 'symbol' },
    link(page, `step ${step}`),
    ' ',
    link(`${page}#open=${file}:${symbol}`, symbol),
  )
}

/** @param place "labs/03-scheduler/src/queue.ts:12" */
export function placeLink(place: string): HTMLElement {
  const all = Object.values(steps ?? {})
  const lab = place.slice(0, place.indexOf('/src/'))
  const near = all.find(({ file }) => place.startsWith(`${file}:`)) ?? all.find(({ file }) => file.startsWith(lab))
  return html('code', {}, near ? link(`lab-${near.step}.html#open=${place}`, place) : place)
}

export function labLink(lab: number): HTMLElement | string {
  return steps ? link(`lab-${lab}.html`, `Build it in lab ${lab}.`) : `You build it in lab ${lab}.`
}

export function link(href: string, text: string): HTMLElement {
  return html('a', { href, target: '_blank' }, text)
}
