/** The motion from one picture to the next: chips move or appear, and a message that is gone arrives at its receiver. */
import { html } from '#pages/elements.ts'
import { centerOf, type Point, type Route, rectIn } from './draw-wires.ts'

interface Place extends Point {
  readonly element: HTMLElement
  /** Of a message: its way from the sender to the receiver. */
  readonly route: readonly Point[] | undefined
}

/** By the key of each chip: the number of its outermost box, a slash, and its id. */
type Places = ReadonlyMap<string, Place>

export function placesOfChips(sheet: HTMLElement, routes: ReadonlyMap<Element, Route>): Places {
  const places = new Map<string, Place>()
  for (const element of sheet.querySelectorAll<HTMLElement>('.chip[data-id]')) {
    const lane = element.closest('.lane')
    const forth = lane ? routes.get(lane) : undefined
    const route = element.dataset.way === 'back' ? forth?.toReversed() : forth
    places.set(element.dataset.id!, { ...centerOf(rectIn(sheet, element)), element, route })
  }
  return places
}

export function glide(sheet: HTMLElement, before: Places, now: Places, duration: number): void {
  const timing = { duration, easing: 'ease-in-out' }
  // A chip that has left its outermost box may turn up in another one, with the same id.
  const gone = new Map([...before].filter(([key]) => !now.has(key)).map(([key, place]) => [idOf(key), place]))
  for (const [key, place] of now) {
    const old = before.get(key) ?? gone.get(idOf(key))
    if (!before.has(key)) gone.delete(idOf(key))
    if (old) move(place, old, timing)
    else appear(place, timing)
  }
  for (const place of gone.values()) arrive(sheet, place, timing)
}

function idOf(key: string): string {
  return key.slice(key.indexOf('/'))
}

function move(place: Place, old: Point, timing: EffectTiming): void {
  if (old.x !== place.x || old.y !== place.y) place.element.animate(framesOf([old, place], place), timing)
}

/** A message comes from its sender. Any other chip fades in. */
function appear(place: Place, timing: EffectTiming): void {
  const fadeIn = [{ opacity: 0, scale: 0.6 }, {}]
  place.element.animate(place.route ? framesOf([...wayBetween(place.route, place), place], place) : fadeIn, timing)
}

/** The message's element is gone, so a copy travels the rest of the way. */
function arrive(sheet: HTMLElement, place: Place, timing: EffectTiming): void {
  if (!place.route || place.element.matches('.lost, .wrong')) return
  const copy = html('span', { class: `${place.element.className} arriving`, 'aria-hidden': 'true' })
  copy.append(place.element.firstChild!.textContent!)
  Object.assign(copy.style, { left: `${place.x}px`, top: `${place.y}px` })
  sheet.append(copy)
  const frames = framesOf([place, ...wayBetween(place.route.toReversed(), place).toReversed()], place)
  copy.animate([...frames.slice(0, -1), { ...frames.at(-1), opacity: 0 }], timing).onfinish = () => copy.remove()
}

/** The points of a route from its beginning up to a message. Its first corner is left out if it lies behind that. */
function wayBetween([start, corner]: readonly Point[], message: Point): Point[] {
  const distanceOf = ({ x, y }: Point) => Math.hypot(x - start!.x, y - start!.y)
  return distanceOf(corner!) < distanceOf(message) ? [start!, corner!] : [start!]
}

function framesOf(points: readonly Point[], home: Point): Keyframe[] {
  return points.map(({ x, y }) => ({ translate: `${x - home.x}px ${y - home.y}px` }))
}
