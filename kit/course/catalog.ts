/**
 * The labs and their steps, read from `labs/NN/lab.yaml`: the one place that says what exists.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { memoize } from '#kit/memoize.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { parseYaml } from '#kit/yaml.ts'
import type { StepChange } from './changed-steps.ts'

export interface Step {
  /** `3.2` */
  readonly id: string
  readonly title: string
  readonly points: number
  /** An estimate, which `npm run stubs` writes. A teacher's own step may have none. */
  readonly hours?: number | undefined
  /** How much there is to write, counted in our solution. `npm run stubs` writes this, too. */
  readonly size?: { readonly functions: number; readonly lines: number }
  /** The step is advanced. */
  readonly star: boolean
  /**
   * The learner writes the step from an empty file. Its tests have stages, and run with our code for all other steps. It
   * counts only when it is asked for.
   */
  readonly whole?: boolean
  /**
   * A whole step that is a small component: it belongs to the selection `small`, to the lessons and to the small
   * cluster. A whole step is small unless its lab.yaml says `small: false`.
   */
  readonly small?: boolean
  /** A small component after the short path. It counts only when it is named, so the points of the short path stay. */
  readonly encore?: boolean
  /** An extension whose demo shows the harm of a mistake, as the demo of each core step does. */
  readonly showsHarm?: boolean
  /** What the learner edits, under `labs/NN/src`. */
  readonly files: readonly string[]
  /** The parts in the order in which to write them, where it is not the one in which they stand in the files. */
  readonly order?: readonly string[] | undefined
  /** Under `labs/NN`. */
  readonly tests: readonly string[]
  readonly hints: readonly PartHints[]
  readonly changes?: readonly StepChange[]
  /** Its page in the lab's guide, from the repository's root. A teacher's own step may have none. */
  readonly guide?: string | undefined
}

export interface PartHints {
  /** `stage 2` in a whole component. Undefined if they hold for every part of the step. */
  readonly symbol: string | undefined
  /** It leads to the idea. */
  readonly question?: string | undefined
  /** It tells the idea in words. */
  readonly plan?: string | undefined
  /** It is nearly the code. */
  readonly recipe?: string | undefined
}

export interface Lab {
  readonly number: number
  /** `03-scheduler`, the folder's name in labs/ and solutions/. */
  readonly name: string
  readonly title: string
  readonly steps: readonly Step[]
  readonly core: Core
}

/** The few steps that hold a lab's big ideas. */
export interface Core {
  /** Their ids, in the order in which to do them. */
  readonly steps: readonly string[]
  /** What a learner has built at the end, in a few sentences. */
  readonly built: string
  /** A teacher's suggestion of a small edit to try in the running cluster. It is one paragraph, with code in backticks. */
  readonly edit?: string | undefined
  /** A teacher's own lab may have none. */
  readonly firstTask?: FirstTask | undefined
}

/** The function with which a lab begins. It is a part of the core's first step. */
export interface FirstTask {
  /** The function's name. */
  readonly part: string
  /** What it is for, in words that can follow "Your first task:". */
  readonly goal: string
  /** An estimate. */
  readonly minutes: number
  /** The tools with which one can watch its effect in a cluster. Undefined if only the tests show that effect. */
  readonly clusterNeeds?: string | undefined
  /** The guide's first draft deletes pods. So the task runs in the cluster "book", and no advice may offer another one. */
  readonly draftDeletesPods?: boolean
}

/** A sync program's copy, such as `03-scheduler 2`, is no lab. */
export const LAB_FOLDER = /^\d\d-[\w-]+$/
const STEP_PAGE = /^\d+-[\p{L}\p{M}\w-]+\.md$/u

const MAX_REMEMBERED_LENGTH = 200_000
/** One command may read the catalog many times, and parsing takes most of that time. */
const parseOnce = memoize((yaml) => parseYaml(yaml), MAX_REMEMBERED_LENGTH)

/** All labs that have a lab.yaml, in order. Throws, naming file and field, when one is malformed. */
export function readCatalog(root = repositoryRoot): Lab[] {
  return readdirSync(join(root, 'labs'))
    .filter((name) => LAB_FOLDER.test(name) && existsSync(join(root, 'labs', name, 'lab.yaml')))
    .sort()
    .map((name) => parseLab(name, readFileSync(join(root, 'labs', name, 'lab.yaml'), 'utf8'), stepPagesOf(root, name)))
}

/** The paths of a lab's step pages, by the ids of their steps: `guide/02-….md` in lab 3 belongs to step 3.2. */
export function stepPagesOf(root: string, name: string): Map<string, string> {
  const folder = `labs/${name}/guide`
  const files = existsSync(join(root, folder)) ? readdirSync(join(root, folder)) : []
  const pages = files.filter((file) => STEP_PAGE.test(file)).sort()
  return new Map(
    pages.map((file) => [`${Number.parseInt(name, 10)}.${Number.parseInt(file, 10)}`, `${folder}/${file}`]),
  )
}

/**
 * @param name the lab's folder, `03-scheduler`
 * @param pages as `stepPagesOf` returns them
 */
export function parseLab(name: string, yaml: string, pages: ReadonlyMap<string, string> = new Map()): Lab {
  const wrong = (what: string) => new Error(`labs/${name}/lab.yaml: ${what}`)
  let parsed: unknown
  try {
    parsed = parseOnce(yaml)
  } catch (error) {
    throw wrong((error as Error).message)
  }
  const raw = record(parsed, () => wrong('must be a mapping'))
  const number = raw.number
  if (number !== Number(name.slice(0, 2))) throw wrong(`number must be ${Number(name.slice(0, 2))}`)
  if (typeof raw.title !== 'string') throw wrong('title is missing')
  if (!Array.isArray(raw.steps) || raw.steps.length === 0) throw wrong('steps are missing')
  const steps = raw.steps.map((item): Step => {
    const step = record(item, () => wrong('every step must be a mapping'))
    const id = step.id
    if (typeof id !== 'string' || !id.startsWith(`${number}.`)) {
      throw wrong(`id ${JSON.stringify(id)} must be a quoted string such as "${number}.1"`)
    }
    const strings = (field: string) => {
      const value = step[field]
      if (Array.isArray(value) && value.every((each) => typeof each === 'string')) return [...value]
      throw wrong(`step ${id}: ${field} must be a list of strings`)
    }
    if (typeof step.title !== 'string') throw wrong(`step ${id}: title is missing`)
    if (typeof step.points !== 'number' || !(step.points > 0)) throw wrong(`step ${id}: points must be a number`)
    const { functions, lines } = record(step.size ?? {}, () => wrong(`step ${id}: size must be a mapping`))
    return {
      id,
      title: step.title,
      points: step.points,
      hours: typeof step.hours === 'number' ? step.hours : undefined,
      ...(typeof functions === 'number' && typeof lines === 'number' && { size: { functions, lines } }),
      star: step.star === true,
      ...(step.whole === true && { whole: true }),
      ...(step.whole === true && step.small !== false && { small: true }),
      ...(step.encore === true && { encore: true }),
      ...(step.showsHarm === true && { showsHarm: true }),
      files: strings('files'),
      order: step.order === undefined ? undefined : strings('order'),
      tests: strings('tests'),
      hints: parseHints(step.hints, (what) => wrong(`step ${id}: ${what}`)),
      ...(step.changed !== undefined && {
        changes: parseChanges(step.changed, (what) => wrong(`step ${id}: ${what}`)),
      }),
      guide: pages.get(id),
    }
  })
  return { number, name, title: raw.title, steps, core: parseCore(raw.core, steps, wrong) }
}

/** A teacher's own lab.yaml may name no core. All its steps without a star are the core then. */
function parseCore(value: unknown, steps: readonly Step[], wrong: (what: string) => Error): Core {
  const possible = steps.filter(({ star, whole }) => !star && !whole).map(({ id }) => id)
  const core = record(value ?? {}, () => wrong('core must be a mapping'))
  const { steps: ids = possible, built = '', edit } = core
  if (!Array.isArray(ids) || !ids.every((id) => possible.includes(id))) {
    throw wrong(`the steps of the core must be a list of quoted ids, out of ${possible.join(', ')}`)
  }
  const firstTask = core.firstTask === undefined ? undefined : parseFirstTask(core.firstTask, wrong)
  return { steps: [...ids], built: String(built).trim(), edit: edit?.toString().trim(), firstTask }
}

function parseFirstTask(value: unknown, wrong: (what: string) => Error): FirstTask {
  const malformed = () => wrong('firstTask must be a mapping with the strings part and goal, and the number minutes')
  const { part, goal, minutes, clusterNeeds, draftDeletesPods } = record(value, malformed)
  if (typeof part !== 'string' || typeof goal !== 'string' || typeof minutes !== 'number') throw malformed()
  return { part, goal, minutes, clusterNeeds: clusterNeeds?.toString(), draftDeletesPods: draftDeletesPods === true }
}

function parseChanges(value: unknown, wrong: (what: string) => Error): StepChange[] {
  const malformed = () => wrong('changed must be a mapping from versions, such as 2.0.0, to one sentence each')
  return Object.entries(record(value, malformed)).map(([version, asks]) => {
    if (!/^\d+\.\d+\.\d+$/.test(version) || typeof asks !== 'string') throw malformed()
    return { version, asks: asks.trim() }
  })
}

/** A teacher's own step may have a list of hints, as in released versions. Its last one is the recipe. */
function parseHints(value: unknown, wrong: (what: string) => Error): PartHints[] {
  if (Array.isArray(value)) {
    return [{ symbol: undefined, question: value.slice(0, -1).join(' '), recipe: value.at(-1)?.toString() }]
  }
  const byPart = record(value ?? {}, () => wrong('hints must be a mapping from parts to their hints'))
  return Object.entries(byPart).map(([symbol, hints]) => {
    const malformed = () => wrong(`the hints of ${symbol} must be a mapping with the strings question, plan and recipe`)
    const { question = '', plan = '', recipe = '', ...others } = record(hints ?? {}, malformed)
    if (Object.keys(others).length > 0) throw malformed()
    const trimmed = (text: unknown) => {
      if (typeof text !== 'string') throw malformed()
      return text.trim()
    }
    return { symbol, question: trimmed(question), plan: trimmed(plan), recipe: trimmed(recipe) }
  })
}

/** The steps that a lab's number stands for, in commands and in points: all but the whole components. */
export function courseSteps(lab: Lab): Step[] {
  return lab.steps.filter((step) => !step.whole)
}

/** "5.1 to 5.8, 5.10" */
export function namesOf(lab: Lab, steps: readonly Step[]): string {
  const ranges: Step[][] = []
  for (const step of steps) {
    const last = ranges.at(-1)
    if (last && lab.steps.indexOf(last.at(-1)!) === lab.steps.indexOf(step) - 1) last.push(step)
    else ranges.push([step])
  }
  return ranges.map((range) => [range[0]!.id, ...(range.length > 1 ? [range.at(-1)!.id] : [])].join(' to ')).join(', ')
}

/** Without the tests that need Docker, sockets or whole clusters. Those take long, and find no other mistakes. */
export function quickTests(step: Step): string[] {
  return step.tests.filter((test) => !/\.(docker|wire)\.test\.ts$|\/scenarios-[^/]*$/.test(test))
}

/** The tests with real containers take many seconds. No verdict waits for them, and the checker leaves them out. */
export function containerTests(step: Step): string[] {
  return step.tests.filter((test) => test.endsWith('.docker.test.ts'))
}

export function withoutContainerTests(step: Step): Step {
  return { ...step, tests: step.tests.filter((test) => !containerTests(step).includes(test)) }
}

/** From the easiest component to the hardest. */
const SHORT_PATH = [3, 4, 6, 5, 2, 1]

/** The small components, in the order in which to write them. Advanced ones come last, and encores are left out. */
export function shortPath(labs: readonly Lab[]): Step[] {
  const ordered = labs.toSorted((a, b) => SHORT_PATH.indexOf(a.number) - SHORT_PATH.indexOf(b.number))
  const steps = ordered.flatMap((lab) => lab.steps.filter((step) => step.small && !step.encore))
  return steps.toSorted((a, b) => Number(a.star) - Number(b.star))
}

/**
 * The way from empty files: each whole step that the finale runs, in the order in which to write them. The operator is
 * the only whole step that is left out.
 */
export function emptyFileSteps(labs: readonly Lab[]): Step[] {
  const ordered = labs.toSorted((a, b) => SHORT_PATH.indexOf(a.number) - SHORT_PATH.indexOf(b.number))
  return ordered.flatMap(({ steps }) =>
    steps.filter(({ whole, small, star, encore }) => whole && (!star || !small || encore)),
  )
}

/** Where the step's guide is, as a link that GitHub understands: its page, or else its section of the front page. */
export function guideSection(lab: Lab, step: Step): string {
  return step.guide ?? `labs/${lab.name}/README.md#${gitHubAnchorOf(headingOf(step))}`
}

/** "3.10 Preemption ★" */
export function headingOf({ id, title, star }: Step): string {
  return `${id} ${title}${star ? ' ★' : ''}`
}

/** The anchor that GitHub gives a heading. Unlike the site, GitHub keeps the space before a final star as a hyphen. */
export function gitHubAnchorOf(heading: string): string {
  return anchorOf(heading.replace(/ ★$/, '-'))
}

/** The anchor of a heading on the site: lower case, without punctuation, spaces as hyphens. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replaceAll(' ', '-')
}

function record(value: unknown, wrong: () => Error): Record<string, unknown> {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) throw wrong()
  return value as Record<string, unknown>
}
