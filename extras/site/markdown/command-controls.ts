/** In a page, a command of the kit becomes a button or a link, and a command that needs a machine says so. */
import type { Addresses } from '#course/addresses.ts'
import { INCIDENTS } from '#incidents/list.ts'

/** The programs that a page's terminal lacks. */
const NEEDS_MACHINE = /^(npm|npx|docker|etcdctl|export|LAB_MINE=1|SEED=\d+) /

export interface CommandPlace {
  /** The id of the page's step. */
  readonly step: string | undefined
  readonly beginsSentence: boolean
}

/** The HTML that stands for a command in a sentence. It is a noun, as the command is. Undefined if there is none. */
export function controlFor(command: string, { step, beginsSentence }: CommandPlace): string | undefined {
  const words = (text: string) => (beginsSentence ? text[0]!.toUpperCase() + text.slice(1) : text)
  const button = (action: string, text: string) => `<button type="button" data-does="${action}">${words(text)}</button>`
  const link = (file: string, text: string) => `<a href="${file}.html">${words(text)}</a>`
  const [, name, id] = /^npm\s+run\s+(\w+)(?:\s+([\d.]+))?$/.exec(command) ?? []
  if (name === 'incident' && id) {
    const incident = INCIDENTS[Number(id) - 1]?.id
    return `<a href="incident-${id}.html" data-incident="${incident}">${words(`incident ${id}`)}</a>`
  }
  if (step === undefined) return undefined
  if (name === 'lesson') return `<a href="map.html#lessons">${words('the lessons')}</a>`
  if (id === step && name === 'lab') return button('run', 'the test suite')
  if (id === step && (name === 'hint' || name === 'solution')) return button('hints', 'the Hints tab')
  if (id && /^(lab|guide|hint|solution)$/.test(name!))
    return link(`lab-${id}`, `${id.includes('.') ? 'step' : 'lab'} ${id}`)
  return undefined
}

export function needsMachine(command: string): boolean {
  return NEEDS_MACHINE.test(command) && !/^npm run cluster -- (status|logs|kill|explain) /.test(command)
}

/** @param reason HTML */
export function kitNote({ repository }: Addresses, reason = ''): string {
  const where = repository
    ? `<a href="${repository}">the kit</a> on your machine`
    : 'the kit on your machine: a copy of the Brain &amp; Muscle repository'
  return `<p class="needs-kit"${reason && ` title="${reason}"`}>To run this yourself, you need ${where}.</p>\n`
}
