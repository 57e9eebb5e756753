/**
 * The picture of a lesson at one moment, as plain data: panels that hold boxes, which hold chips.
 *
 * A chapter makes it of the running scene, and the page draws it. A chip that has the same id in the next picture moves
 * there.
 */
import type { Message } from '#simulation/judge/messages.ts'

export type Picture = readonly Panel[]

export interface Panel {
  /** "What is true" */
  readonly title: string
  readonly boxes: readonly Box[]
}

export interface Box {
  readonly title?: string | undefined
  /** A few words at the right of the title: "3 of 2 processors". */
  readonly note?: string | undefined
  /**
   * A `node` is a machine, `brain` a part of the control plane, and `plain` a frame. Without a look, the box is a
   * labelled row.
   */
  readonly look?: 'node' | 'brain' | 'plain' | undefined
  /** `off` is for what is dead or cut off, `wrong` for what breaks a rule, and `active` for what acts right now. */
  readonly state?: 'off' | 'wrong' | 'active' | undefined
  /** A bar: 1 is full. */
  readonly share?: number | undefined
  /** Lines of code, such as a rule of iptables. */
  readonly code?: readonly string[] | undefined
  readonly chips?: readonly Chip[] | undefined
  readonly boxes?: readonly Box[] | undefined
  /** Its boxes stand side by side. */
  readonly isRow?: boolean | undefined
}

export interface Chip {
  /** It must be unique in its panel. */
  readonly id: string
  readonly label: string
  readonly note?: string | undefined
  /**
   * `failing` is for what fails in the world, such as a crashed container. Only a broken rule is `wrong`, which is red.
   */
  readonly state?: 'ready' | 'waiting' | 'failing' | 'leaving' | 'done' | 'wrong' | undefined
}

/** A row for each direction in which messages travel. */
export function messagesPanel(messages: readonly Message[]): Panel {
  const rows = new Map<string, Chip[]>()
  for (const { id, from, to, text, fate } of messages) {
    const chips = rows.get(`${from} → ${to}`) ?? []
    const isLost = fate === 'lost'
    chips.push({
      id: `message-${id}`,
      label: text,
      note: isLost ? 'lost' : undefined,
      state: isLost ? 'failing' : 'waiting',
    })
    rows.set(`${from} → ${to}`, chips)
  }
  return { title: 'On its way', boxes: [...rows].map(([title, chips]) => ({ title, chips })) }
}

/** For a terminal, and for people who cannot see the picture. */
export function pictureLines(picture: Picture): string[] {
  return picture.flatMap(({ title, boxes }) => [title, ...boxes.flatMap((box) => boxLines(box, '  '))])
}

function boxLines({ title, note, chips = [], code = [], boxes = [] }: Box, indent: string): string[] {
  const heading = [title, note && `(${note})`].filter(Boolean).join(' ')
  const labels = chips.map((chip) => `[${chip.note ? `${chip.label}: ${chip.note}` : chip.label}]`).join(' ')
  const line = [heading, labels].filter(Boolean).join(': ')
  const inner = line ? `${indent}  ` : indent
  return [
    ...(line ? [indent + line] : []),
    ...code.map((text) => inner + text),
    ...boxes.flatMap((box) => boxLines(box, inner)),
  ]
}
