/** An object of the picture as JSON: as it is at this moment, beside what the learner's component has been told. */
import { diffLines } from 'diff'
import { button, html } from '#pages/elements.ts'
import type { PictureArea } from './draw-picture.ts'
import type { NamedJson } from './picture-elements.ts'

export interface JsonView {
  readonly element: HTMLElement
  /** Follows the picture in the area. */
  refresh(): void
  close(): void
}

/** @param onOpen is called before it opens */
export function createJsonView(area: PictureArea, onOpen: () => void): JsonView {
  const title = html('b', { translate: 'no' })
  const table = html('table')
  const scroller = html('div', { tabindex: 0, role: 'group', 'aria-label': 'JSON' }, table)
  const heading = html('p', {}, title, button('Close', close))
  const element = html('div', { class: 'json-view', hidden: '' }, heading, scroller)
  /** The `data-id` of the object's button. */
  let key: string | undefined

  function refresh(): void {
    if (key === undefined) return
    const json = area.objectOf(key)
    if (json) title.textContent = json.name
    table.replaceChildren(...(json ? rowsOf(json) : [html('caption', {}, 'It is not in the picture at this moment.')]))
  }

  function close(): void {
    const hadFocus = element.contains(document.activeElement)
    element.hidden = true
    area.element.inert = false
    if (hadFocus) area.focus(key!)
    key = undefined
  }

  area.element.addEventListener('click', ({ target }) => {
    const clicked = (target as Element).closest('button')?.dataset.id
    if (clicked === undefined) return
    onOpen()
    key = clicked
    refresh()
    element.hidden = false
    area.element.inert = true
    scroller.focus()
    // The first difference is nearly always the resourceVersion.
    const difference = [...table.querySelectorAll<HTMLElement>('.differs')].at(-1)
    scroller.scrollTop = difference ? difference.offsetTop - scroller.clientHeight / 2 : 0
  })
  element.addEventListener('keydown', (event) => event.key === 'Escape' && close())
  return { element, refresh, close }
}

function rowsOf({ now, told }: NamedJson): HTMLElement[] {
  const nowText = now ? JSON.stringify(now, null, 2) : 'It does not exist.'
  if (told === undefined) return [html('tr', {}, html('th', {}, 'As it is')), drawRow([nowText])]
  const toldText = told ? JSON.stringify(told, null, 2) : 'It has been told of no such object.'
  const head = html('tr', {}, html('th', {}, 'As it is'), html('th', {}, 'As your component has been told'))
  if (!now || !told) return [head, drawRow([nowText, toldText])]
  const changes = diffLines(nowText, toldText)
  const rows = changes.flatMap(({ value, added, removed }, at) => {
    if (!added && !removed) return drawRow([value, value])
    // Lines that replace others stand beside them.
    if (added) return changes[at - 1]?.removed ? [] : drawRow(['', value], 'differs')
    return drawRow([value, changes[at + 1]?.added ? changes[at + 1]!.value : ''], 'differs')
  })
  return [head, ...rows]
}

function drawRow(texts: readonly string[], name = ''): HTMLElement {
  return html('tr', { class: name }, ...texts.map((text) => html('td', {}, html('code', {}, text))))
}
