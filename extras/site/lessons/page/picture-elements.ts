/** Turns the data of a picture into elements. Their text is what a screen reader reads. */
import {
  type Box,
  type Chip,
  isWire,
  type Json,
  MAX_NAMED_CHIPS,
  nameOfWire,
  type Picture,
  type PictureElement,
  type Wire,
} from '#lessons/engine/picture.ts'
import { html } from '#pages/elements.ts'

export interface PictureElements {
  readonly element: HTMLElement
  /** By the `data-id` of the element that can be clicked. */
  readonly objects: ReadonlyMap<string, NamedJson>
}

export interface NamedJson extends Json {
  readonly name: string
}

/** What the elements of one outermost box share. */
interface Scope {
  readonly prefix: string
  readonly objects: Map<string, NamedJson>
}

/** Beyond this number, chips are only counted. */
const MAX_DOTS = 200
const MAX_MESSAGES = 3
/** Sums of fractions are not exact. */
const ROUNDING = 1e-9

export function pictureElements(picture: Picture): PictureElements {
  const objects = new Map<string, NamedJson>()
  const parts = drawParts(picture, true, (at) => ({ prefix: String(at), objects }))
  return { element: html('div', { class: 'boxes beside outermost' }, ...parts), objects }
}

/** Wires that follow each other share one gap. */
function drawParts(parts: readonly PictureElement[], isRow: boolean, scopeOf: (at: number) => Scope): HTMLElement[] {
  const boxes = parts.filter((part): part is Box => !isWire(part))
  const lastBox = parts.findLastIndex((part) => !isWire(part))
  const elements: HTMLElement[] = []
  for (const [at, part] of parts.entries()) {
    if (!isWire(part)) {
      elements.push(drawBox(part, scopeOf(boxes.indexOf(part))))
      continue
    }
    const isAside = !isRow && at > lastBox
    if (!elements.at(-1)?.matches('.gap')) {
      const style = `--grow:${part.grow ?? 1};--rows:${2 * boxes.length}`
      elements.push(html('div', { class: isAside ? 'gap aside' : 'gap', style }))
    }
    const isForward = parts.slice(0, at).some((before) => holds(before, part.from))
    const lane = drawLane(part, isForward, scopeOf(-1))
    if (isAside) placeAside(lane, part, boxes)
    elements.at(-1)!.append(lane)
  }
  return elements
}

function holds(part: PictureElement, id: string): boolean {
  return !isWire(part) && (part.id === id || (part.boxes ?? []).some((inner) => holds(inner, id)))
}

/** Each box has two rows of the grid beside it. A wire that passes other boxes runs further out. */
function placeAside(lane: HTMLElement, { from, to }: Wire, boxes: readonly Box[]): void {
  const rows = [from, to].map((id) => boxes.findIndex((box) => holds(box, id)))
  const upper = Math.min(...rows)
  const lower = Math.max(...rows)
  lane.style.gridArea = `${2 * upper + 2} / ${lower - upper} / ${2 * lower + 2}`
}

/** The place where the messages of a wire wait. `draw-wires.ts` leads the wire through it. */
function drawLane(wire: Wire, isForward: boolean, scope: Scope): HTMLElement {
  const { from, to, label, state, isBothWays, messages = [] } = wire
  const isBad = (chip: Chip) => chip.state === 'lost' || chip.state === 'wrong'
  const first = [...messages.filter(isBad), ...messages.filter((each) => !isBad(each))].slice(0, MAX_MESSAGES)
  const chips = messages
    .filter((message) => first.includes(message))
    .map((message) => {
      const chip = drawChip(message, scope)
      // A line must not break in "node-1".
      const words = message.label.split(' ').flatMap((word) => [' ', html('span', { class: 'word' }, word)])
      chip.firstElementChild!.replaceChildren(...words.slice(1))
      if (isBothWays) chip.dataset.way = message.isBack ? 'back' : 'forth'
      return chip
    })
  const more = messages.length - chips.length
  const lane = html(
    'div',
    { class: `lane ${isForward ? 'forward' : 'backward'} ${state ?? ''}`, 'data-from': from, 'data-to': to },
    html('span', { class: 'unseen' }, `${nameOfWire(wire)}${state === 'cut' ? ', cut' : ''}`),
    html('small', { class: 'label' }, label ?? ''),
    html('div', { class: 'messages' }, ...chips),
    html('small', { class: 'more' }, more > 0 ? `and ${more} more` : ''),
  )
  lane.classList.toggle('both-ways', isBothWays === true)
  lane.classList.toggle('bare', !wire.messages && !label)
  return lane
}

function drawBox(box: Box, scope: Scope): HTMLElement {
  const { id, title, note, caption, look, state, share, capacity, line, code, chips, boxes, isRow, grow, json } = box
  const element = html('div', { class: `box ${look ?? 'row'} ${state ?? ''}` })
  if (id) element.dataset.box = id
  if (title || note) {
    const name = json
      ? drawObject({ ...json, name: title ?? '' }, `${scope.prefix}/box ${id ?? title}`, scope)
      : html('b')
    name.append(title ?? '')
    element.append(html('p', { class: 'heading' }, name, ' ', html('small', {}, note ?? '')))
  }
  if (code) element.append(html('code', {}, ...code.map((text) => html('span', {}, text))))
  element.append(...drawChips(box, scope))
  if (boxes?.length) {
    element.append(html('div', { class: isRow ? 'boxes beside' : 'boxes' }, ...drawParts(boxes, !!isRow, () => scope)))
  }
  if (line) element.append(html('small', { class: 'line-label', 'data-after': line.after }, line.label))
  if (share !== undefined) element.append(html('i', { class: 'share', style: `--used:${Math.min(1, share) * 100}%` }))
  if (caption) element.append(html('p', { class: 'caption' }, caption))
  if (capacity === undefined) {
    element.style.setProperty('--grow', String(grow ?? 1))
    return element
  }
  // There is always room for one chip more, so the scale stays when that chip comes.
  const sizes = (chips ?? []).map(({ size }) => size ?? 0)
  const span = Math.max(capacity + 1, sum(sizes))
  return html('div', { class: 'room', 'data-span': span, style: `--capacity:${capacity};--grow:${grow ?? 1}` }, element)
}

function drawChips({ chips, capacity, isLog }: Box, scope: Scope): HTMLElement[] {
  if (isLog) {
    const cells = (chips ?? []).map((chip) => drawChip({ size: 1, ...chip }, scope))
    return [html('div', { class: 'chips log', 'data-span': cells.length }, ...cells)]
  }
  if (capacity === undefined) return chips ? [drawLooseChips(chips, scope)] : []
  const loose = (chips ?? []).filter(({ size }) => !size)
  let used = 0
  const slots = (chips ?? []).flatMap((chip) => {
    if (!chip.size) return []
    used += chip.size
    const element = drawChip(chip, scope)
    element.classList.toggle('over', used > capacity + ROUNDING)
    return element
  })
  return [html('div', { class: 'chips slots' }, ...slots), ...(loose.length > 0 ? [drawLooseChips(loose, scope)] : [])]
}

function drawLooseChips(chips: readonly Chip[], scope: Scope): HTMLElement {
  if (chips.length <= MAX_NAMED_CHIPS) {
    return html('div', { class: 'chips' }, ...chips.map((chip) => drawChip(chip, scope)))
  }
  const dots = chips
    .slice(0, MAX_DOTS)
    .map(({ id, state }) => html('span', { class: `chip dot ${state ?? ''}`, 'data-id': `${scope.prefix}/${id}` }))
  return html('div', { class: 'chips' }, ...dots, html('b', {}, `${chips.length} in all`))
}

function drawChip({ id, label, note, state, size, json }: Chip, scope: Scope): HTMLElement {
  const key = `${scope.prefix}/${id}`
  const element = json ? drawObject({ ...json, name: label }, key, scope) : html('span', { 'data-id': key })
  element.className = `chip ${state ?? ''} ${size ? 'sized' : ''}`
  if (size) element.style.setProperty('--size', String(size))
  element.append(html('span', { translate: 'no' }, label), ' ', note ? html('small', {}, note) : '')
  return element
}

function drawObject(json: NamedJson, key: string, { objects }: Scope): HTMLElement {
  objects.set(key, json)
  return html('button', { type: 'button', 'data-id': key, title: `Show the JSON of ${json.name}` })
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0)
}
