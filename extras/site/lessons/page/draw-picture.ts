/** The area in which a lesson's pictures are drawn. A picture shrinks until it fits. */
import type { Picture } from '#lessons/engine/picture.ts'
import { html, svg } from '#pages/elements.ts'
import { morph } from '#pages/picture/page/morph.ts'
import { drawWires, type Route } from './draw-wires.ts'
import { glide, placesOfChips } from './glide.ts'
import { type NamedJson, pictureElements } from './picture-elements.ts'

export interface PictureArea {
  readonly element: HTMLElement
  /** @param glideMs 0 draws without motion */
  draw(picture: Picture, glideMs: number): void
  /** Takes the size at which these pictures fit, so that it does not change while they play. */
  fitTo(pictures: readonly Picture[]): void
  /** @param key the `data-id` of a button in the present picture */
  objectOf(key: string): NamedJson | undefined
  /** Gives the focus to that button, or else to the area. */
  focus(key: string): void
}

/** All lengths in the picture are multiples of its font's size. A picture that is too tall even so scrolls. */
const MIN_FONT_PIXELS = 9
/** In a narrower area, the outermost boxes stand under each other. */
const NARROW_PIXELS = 540
const FONT_STEP_PIXELS = 0.5
/** The width of the size 1, in em of the area, if there is room. */
const MAX_UNIT = 6
/** What a box with a capacity needs beside its chips, in em. */
const BOX_PADDING = 1.2

export function createPictureArea(): PictureArea {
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
