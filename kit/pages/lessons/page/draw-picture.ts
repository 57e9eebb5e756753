/** A lesson's picture as elements. A chip that is in another place than before glides there. */
import type { Box, Chip, Panel, Picture } from '#course/lessons/picture.ts'
import { html } from '../../elements.ts'
import { morph } from '../../picture/page/morph.ts'

/** With more chips in one box, they become dots. Beyond the second number, they are only counted. */
const NAMED_CHIPS = 16
const DOTTED_CHIPS = 200

/** @param glideMs 0 draws without motion */
export function drawPicture(stage: HTMLElement, picture: Picture, glideMs: number): void {
  const before = glideMs > 0 ? placesOfChips(stage) : undefined
  morph(stage, picture.map(drawPanel))
  if (!before) return
  for (const [id, { element, x, y }] of placesOfChips(stage)) {
    const old = before.get(id)
    const from = old ? { translate: `${old.x - x}px ${old.y - y}px` } : { opacity: 0, scale: 0.6 }
    if (old?.x === x && old.y === y) continue
    element.animate([from, { translate: '0 0', opacity: 1, scale: 1 }], { duration: glideMs, easing: 'ease-out' })
  }
}

function placesOfChips(stage: HTMLElement): Map<string, { element: HTMLElement; x: number; y: number }> {
  const chips = [...stage.querySelectorAll<HTMLElement>('.chip')]
  return new Map(
    chips.map((element) => [element.dataset.id!, { element, x: element.offsetLeft, y: element.offsetTop }]),
  )
}

function drawPanel({ title, boxes }: Panel): HTMLElement {
  const content =
    boxes.length > 0 ? boxes.map((box) => drawBox(box, title)) : [html('p', { class: 'nothing' }, 'nothing')]
  return html('section', { 'data-id': title }, html('h2', {}, title), ...content)
}

function drawBox({ title, note, look, state, share, code, chips, boxes, isRow }: Box, panel: string): HTMLElement {
  const box = html('div', { class: `box ${look ?? 'row'} ${state ?? ''}` })
  if (title || note) box.append(html('p', {}, html('b', {}, title ?? ''), html('small', {}, note ?? '')))
  if (code) box.append(html('div', { class: 'code-lines' }, ...code.map((line) => html('div', {}, line))))
  if (chips) box.append(drawChips(chips, panel))
  if (boxes)
    box.append(html('div', { class: isRow ? 'boxes beside' : 'boxes' }, ...boxes.map((each) => drawBox(each, panel))))
  if (share !== undefined) box.append(html('i', { class: 'bar', style: `--share-used:${Math.min(1, share) * 100}%` }))
  return box
}

function drawChips(chips: readonly Chip[], panel: string): HTMLElement {
  const areNamed = chips.length <= NAMED_CHIPS
  const drawn = chips.slice(0, DOTTED_CHIPS).map(({ id, label, note, state }) => {
    const attributes = { class: `chip ${state ?? ''} ${areNamed ? '' : 'dot'}`, 'data-id': `${panel}/${id}` }
    return areNamed ? html('span', attributes, label, note ? html('small', {}, note) : '') : html('span', attributes)
  })
  return html('div', { class: 'chips' }, ...drawn, areNamed ? '' : html('small', {}, `${chips.length} in all`))
}
