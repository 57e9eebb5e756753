/**
 * The picture of a lesson at one moment, as plain data: boxes that hold chips and other boxes, and wires between boxes.
 *
 * A chapter makes it of the running scene, and the page draws it. A chip that has the same id in the next picture moves
 * there. README.md shows how a chapter draws.
 */

/** Its parts stand side by side, and on a narrow screen under each other. */
export type Picture = readonly PictureElement[]

export type PictureElement = Box | Wire

export interface Box {
  /** For the ends of wires, and for what a verdict is about. It must be unique in the picture. */
  readonly id?: string | undefined
  readonly title?: string | undefined
  /** A few words at the right of the title: "3 of 2 CPUs". */
  readonly note?: string | undefined
  /** A sentence at the bottom. It is red if the box is `wrong`. */
  readonly caption?: string | undefined
  /**
   * A `node` is a machine, `brain` a part of the control plane, `yours` the learner's component, and `plain` a frame. A
   * `rule` is one line of a list that chips fall through. Without a look, the box is a labelled row.
   */
  readonly look?: 'node' | 'brain' | 'yours' | 'plain' | 'rule' | undefined
  /**
   * `off` is for what is dead or cut off, `wrong` for what is bad for the user, and `active` for what acts right now. A
   * `skipped` rule has let the packet fall through.
   */
  readonly state?: 'off' | 'wrong' | 'active' | 'skipped' | undefined
  /** A bar: 1 is full. */
  readonly share?: number | undefined
  /** The box is as wide as this amount. Chips with a `size` fill it, and those that don't fit hang over its edge. */
  readonly capacity?: number | undefined
  /** Its chips are cells of one width in one line, so the cells of logs under each other form columns. */
  readonly isLog?: boolean | undefined
  /** A line through all logs in this box, after so many cells. */
  readonly line?: { readonly after: number; readonly label: string } | undefined
  /** Lines of code, such as a rule of iptables. */
  readonly code?: readonly string[] | undefined
  readonly chips?: readonly Chip[] | undefined
  readonly boxes?: readonly PictureElement[] | undefined
  /** Its boxes stand side by side. */
  readonly isRow?: boolean | undefined
  /** Its share of the width, beside other parts. Default: 1. */
  readonly grow?: number | undefined
  readonly json?: Json | undefined
}

export interface Chip {
  /** It must be unique in its outermost box. */
  readonly id: string
  readonly label: string
  readonly note?: string | undefined
  /**
   * Only `ready` is green, so it is only for what is good for the user. `failing` is for what fails in the world, such as
   * a crashed container. `wrong` is for what the verdict is about.
   */
  readonly state?: 'ready' | 'waiting' | 'failing' | 'leaving' | 'done' | 'late' | 'lost' | 'wrong' | undefined
  /** Its width, as an amount. All sizes and capacities of a picture have one scale. */
  readonly size?: number | undefined
  readonly json?: Json | undefined
}

/** A wire takes the room between the boxes where it stands in a list. At the end of a column, it runs beside them. */
export interface Wire {
  /** The ids of two boxes. */
  readonly from: string
  readonly to: string
  readonly label?: string | undefined
  readonly state?: 'cut' | 'wrong' | 'active' | undefined
  /** It also has messages that travel back. */
  readonly isBothWays?: boolean | undefined
  /** The oldest comes first. Without this list and without a label, the wire is a straight line. */
  readonly messages?: readonly WireMessage[] | undefined
  /** The share of the width that it and the wires directly after it take. Default: 1. */
  readonly grow?: number | undefined
}

export interface WireMessage extends Chip {
  readonly isBack?: boolean | undefined
}

/** What a click on a box or a chip shows. Null says that there is no such object. */
export interface Json {
  readonly now: object | null
  /** What the learner's component has been told of it. */
  readonly told?: object | null | undefined
}

/** With more chips in one box, they become dots, and are counted. */
export const MAX_NAMED_CHIPS = 16

export function isWire(part: PictureElement): part is Wire {
  return 'from' in part
}

/** Equal for pictures that look the same. */
export function lookOf(picture: Picture): string {
  return JSON.stringify(picture, (key, value) => (key === 'json' ? undefined : value))
}

/** For a terminal, and for the `evidence` of lessons. */
export function pictureLines(picture: Picture): string[] {
  return picture.flatMap((part) => partLines(part, ''))
}

/** "you → API server" */
export function nameOfWire({ from, to, isBothWays }: Wire): string {
  return `${from} ${isBothWays ? '↔' : '→'} ${to}`
}

function partLines(part: PictureElement, indent: string): string[] {
  if (isWire(part)) return wireLines(part, indent)
  const { title, note, caption, line, chips = [], code = [], boxes = [] } = part
  const first = lineOf(title, note, chips)
  const inner = first ? `${indent}  ` : indent
  return [
    ...(first ? [indent + first] : []),
    ...code.map((text) => inner + text),
    ...boxes.flatMap((box) => partLines(box, inner)),
    ...(line ? [`${inner}${line.label}: the first ${line.after}`] : []),
    ...(caption ? [inner + caption] : []),
  ]
}

/** A wire on which nothing happens has no line. */
function wireLines(wire: Wire, indent: string): string[] {
  const { from, label, state, messages = [] } = wire
  if (messages.length === 0 && !state) return []
  const note = [label, state === 'cut' && 'cut'].filter(Boolean).join(', ')
  const chips = messages.map((chip) => (chip.isBack ? { ...chip, label: `to ${from}: ${chip.label}` } : chip))
  return [indent + lineOf(nameOfWire(wire), note, chips)]
}

function lineOf(title: string | undefined, note: string | undefined, chips: readonly Chip[]): string {
  const heading = [title, note && `(${note})`].filter(Boolean).join(' ')
  const labels = chips.map((chip) => `[${chip.note ? `${chip.label}: ${chip.note}` : chip.label}]`).join(' ')
  return [heading, chips.length > MAX_NAMED_CHIPS ? `${chips.length} in all` : labels].filter(Boolean).join(': ')
}
