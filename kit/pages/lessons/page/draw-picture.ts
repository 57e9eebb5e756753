/**
 * The stage on which a lesson's pictures are drawn. A picture shrinks until it fits. A chip that is in another place than
 * before glides there, and a message travels along its wire.
 */
import type { Picture } from '#course/lessons/picture.ts'
import { html, svg } from '../../elements.ts'
import { morph } from '../../picture/page/morph.ts'
import { centerOf, drawWires, type Point, type Route, rectIn } from './draw-wires.ts'
import { type NamedJson, pictureElements } from './picture-elements.ts'

export interface PictureStage {
  readonly element: HTMLElement
  /** @param glideMs 0 draws without motion */
  draw(picture: Picture, glideMs: number): void
  /** Takes the size at which these pictures fit, so that it does not change while they play. */
  fitTo(pictures: readonly Picture[]): void
  /** @param key the `data-id` of a button in the present picture */
  objectOf(key: string): NamedJson | undefined
  /** Gives the focus to that button, or else to the stage. */
  focus(key: string): void
}

interface Place extends Point {
  readonly element: HTMLElement
  /** Of a message: its way from the sender to the receiver. */
  readonly route: readonly Point[] | undefined
}

/** All lengths in the picture are multiples of its font's size. A picture that is too tall even so scrolls. */
const MIN_FONT_PIXELS = 9
/** On a narrower stage, the outermost boxes stand under each other. */
const NARROW_PIXELS = 540
const FONT_STEP_PIXELS = 0.5
/** The width of the size 1, in em of the stage, if there is room. */
const MAX_UNIT = 6
/** What a box with a capacity needs beside its chips, in em. */
const BOX_PADDING = 1.2

export function createStage(): PictureStage {
  const content = html('div')
  const canvas = svg('svg', { 'aria-hidden': 'true' })
  const sheet = html('div', { class: 'sheet' }, canvas, content)
  const element = html('div', { class: 'lesson-picture', tabindex: 0, role: 'group', 'aria-label': 'The scene' }, sheet)
  let samples: readonly Picture[] = []
  let shown: Picture = []
  let objects: ReadonlyMap<string, NamedJson> = new Map()
  let routes = new Map<Element, Route>()

  function layOut(picture: Picture): void {
    const drawn = pictureElements(picture)
    objects = drawn.objects
    for (const animation of content.getAnimations({ subtree: true })) animation.cancel()
    morph(content, [drawn.element])
    let pixels = Number.parseFloat(getComputedStyle(sheet).fontSize)
    setUnit(sheet, pixels)
    while (sheet.offsetHeight > element.clientHeight + 1 && pixels > MIN_FONT_PIXELS) {
      pixels -= FONT_STEP_PIXELS
      sheet.style.fontSize = `${pixels}px`
      setUnit(sheet, pixels)
    }
  }

  function draw(picture: Picture, glideMs: number): void {
    const before = glideMs > 0 ? placesOfChips(sheet, routes) : undefined
    shown = picture
    layOut(picture)
    routes = drawWires(sheet, canvas)
    if (before) glide(sheet, before, placesOfChips(sheet, routes), glideMs)
  }

  function refit(): void {
    sheet.style.fontSize = ''
    element.classList.toggle('narrow', element.offsetWidth < NARROW_PIXELS)
    // The other pictures replace the button that has the focus.
    const focused = content.querySelector<HTMLElement>(':focus')?.dataset.id
    for (const picture of samples) layOut(picture)
    draw(shown, 0)
    if (focused !== undefined) focus(focused)
  }

  function focus(key: string): void {
    const target = content.querySelector<HTMLElement>(`button[data-id="${CSS.escape(key)}"]`) ?? element
    target.focus({ preventScroll: true })
  }

  new ResizeObserver(refit).observe(element)
  void document.fonts.ready.then(refit)
  return {
    element,
    draw,
    focus,
    fitTo(pictures) {
      samples = pictures
      refit()
    },
    objectOf: (key) => objects.get(key),
  }
}

/** All amounts have one scale: the largest at which each of them has room. */
function setUnit(sheet: HTMLElement, fontPixels: number): void {
  const units = [...sheet.querySelectorAll<HTMLElement>('[data-span]')].map(
    ({ clientWidth, dataset }) => (clientWidth - BOX_PADDING * fontPixels) / Number(dataset.span),
  )
  const largest = MAX_UNIT * Number.parseFloat(getComputedStyle(sheet.parentElement!).fontSize)
  sheet.style.setProperty('--unit', `${Math.min(largest, ...units)}px`)
}

function placesOfChips(sheet: HTMLElement, routes: ReadonlyMap<Element, Route>): Map<string, Place> {
  const places = new Map<string, Place>()
  for (const element of sheet.querySelectorAll<HTMLElement>('.chip[data-id]')) {
    const lane = element.closest('.lane')
    const forth = lane ? routes.get(lane) : undefined
    const route = element.dataset.way === 'back' ? forth?.toReversed() : forth
    places.set(element.dataset.id!, { ...centerOf(rectIn(sheet, element)), element, route })
  }
  return places
}

function glide(sheet: HTMLElement, before: Map<string, Place>, now: Map<string, Place>, duration: number): void {
  // A key is the number of the outermost box, and the chip's id. A chip can also move from one such box to another.
  const idOf = (key: string) => key.slice(key.indexOf('/'))
  const gone = new Map([...before].filter(([key]) => !now.has(key)).map(([key, place]) => [idOf(key), place]))
  const timing = { duration, easing: 'ease-in-out' }
  for (const [key, place] of now) {
    const old = before.get(key) ?? gone.get(idOf(key))
    if (!before.has(key)) gone.delete(idOf(key))
    if (old?.x === place.x && old.y === place.y) continue
    const way = old ? [old] : place.route && wayBetween(place.route, place)
    const appear = [{ opacity: 0, scale: 0.6 }, {}]
    place.element.animate(way ? framesOf([...way, place], place) : appear, timing)
  }
  for (const place of gone.values()) {
    if (!place.route || place.element.matches('.lost, .wrong')) continue
    const arriving = html('span', { class: `${place.element.className} arriving`, 'aria-hidden': 'true' })
    arriving.append(place.element.firstChild!.textContent!)
    Object.assign(arriving.style, { left: `${place.x}px`, top: `${place.y}px` })
    sheet.append(arriving)
    const frames = framesOf([place, ...wayBetween(place.route.toReversed(), place).toReversed()], place)
    arriving.animate([...frames.slice(0, -1), { ...frames.at(-1), opacity: 0 }], timing).onfinish = () =>
      arriving.remove()
  }
}

/** The points of a route from its beginning up to a message. Its first corner is left out if it lies behind that. */
function wayBetween([start, corner]: readonly Point[], message: Point): Point[] {
  const distanceOf = ({ x, y }: Point) => Math.hypot(x - start!.x, y - start!.y)
  return distanceOf(corner!) < distanceOf(message) ? [start!, corner!] : [start!]
}

function framesOf(points: readonly Point[], home: Point): Keyframe[] {
  return points.map(({ x, y }) => ({ translate: `${x - home.x}px ${y - home.y}px` }))
}
