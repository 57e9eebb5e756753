/** Checks that are only for guides: the steps of the lab, their tasks, and the members of classes. */

import { headingOf, type Lab } from '#course/catalog.ts'
import { isInCore } from '#course/core.ts'
import type { LabPage } from '#course/guides/guide-files.ts'
import { parseFile } from '#course/stubs/declarations.ts'
import type { StubTree } from '#course/stubs/stub-tree.ts'
import { checkPage, codeSpans, headings, type PageWorld, withoutCode } from './page-claims.ts'

/** The page of an extension has these parts, in this order. */
export const RHYTHM = [
  'Why it exists',
  'The idea',
  'Invariants',
  'Predict',
  'Task',
  'Check your work',
  'What production does differently',
]

/** A core step chooses the headings of its explanation. */
const CORE_RHYTHM = ['Task', 'See it', 'What production does differently']

export interface GuideWorld extends PageWorld {
  readonly lab: Lab
  readonly stubs: StubTree
  /** The code that a task may refer to, besides the stubs. */
  readonly givenCode: string
}

/** Returns all problems of a guide, as sentences. */
export function checkGuide(pages: readonly LabPage[], world: GuideWorld): string[] {
  const guide = pages.map(({ markdown }) => markdown).join('\n')
  const prose = withoutCode(guide)
  const proseOf: ProseOf = (id) => withoutCode(pages.find((page) => page.id === id)?.markdown ?? '')
  return [
    ...checkOpening(guide, world),
    ...checkFileLinks(prose),
    ...checkSections(pages, proseOf, world),
    ...checkSources(proseOf, world),
    ...checkTasks(proseOf, world),
    ...checkMembers(prose, world),
    ...checkImports(guide, world),
    ...pages.flatMap(({ source, markdown }) =>
      checkPage(source, markdown, world).map((problem) => `${source}: ${problem}`),
    ),
  ]
}

/** Returns the page of a step, without its code blocks. */
type ProseOf = (id: string) => string

/** A guide points to the lessons, and asks for the first task, which is a part of its core's first step. */
function checkOpening(guide: string, { lab, stubs }: GuideWorld): string[] {
  const [opening = '', rest = ''] = guide.split('> **First task**')
  const [named] = codeSpans(rest)
  const isPart = stubs.tasks.some(({ step, symbol }) => step === lab.core.steps[0] && symbol === named)
  if (!isPart || named !== (lab.core.firstTask?.part ?? named)) {
    return ['there is no box "> **First task**: write `SYMBOL` …" with the first task of lab.yaml']
  }
  return opening.includes('`npm run lesson ') ? [] : ['the opening does not point to the lessons']
}

/** A file is named by a link, whose text is the end of its path, or its import. `checkPage` checks that the file exists. */
function checkFileLinks(prose: string): string[] {
  const files = prose.matchAll(/`([#\w./-]+\.(?:ts|yaml))`(?:\]\(([^)]+)\))?/g)
  return [...files].flatMap(([, name, target]) => {
    if (target === undefined) return [`${name} is named without a link`]
    return `/${target}`.endsWith(`/${endOfPath(name!)}`) ? [] : [`the link ${name} leads to another file, ${target}`]
  })
}

/** `kit/core/api/objects.ts` for `#kit/api/objects.ts`, and `merge.ts` for `./merge.ts`. */
function endOfPath(name: string): string {
  return name
    .replace(/^#kit\//, 'kit/core/')
    .replace(/^#\w+\/given\//, 'given/')
    .replace(/^#\w+\/|^(\.\.?\/)+/, '')
}

function checkSections(pages: readonly LabPage[], proseOf: ProseOf, { lab }: GuideWorld): string[] {
  const problems: string[] = []
  for (const { id, source } of pages) {
    const isStep = /\.[1-9]/.test(id)
    if (isStep && !lab.steps.some((step) => step.id === id)) problems.push(`${source} is no step of lab.yaml`)
  }
  for (const step of lab.steps) {
    // A teacher's own step may be a section of the front page, so its headings may be one level lower.
    const [title, ...parts] = headings(proseOf(step.id))
    if (title?.text !== headingOf(step)) problems.push(`there is no page that begins with "# ${headingOf(step)}"`)
    const missing = (isInCore(lab, step) ? CORE_RHYTHM : RHYTHM).filter(
      (part) => !parts.some(({ text }) => text === part),
    )
    if (missing.length > 0) problems.push(`step ${step.id} lacks ${missing.map((part) => `"## ${part}"`).join(', ')}`)
    if (!proseOf(step.id).includes('<details>')) problems.push(`step ${step.id} folds no answer in <details>`)
  }
  return problems
}

/**
 * The task box of a step must name its files and parts, and begin with only those files that have something to write.
 * Each name in it must occur in the code that learners get.
 */
function checkTasks(proseOf: ProseOf, { lab, stubs, givenCode }: GuideWorld): string[] {
  const knownNames = new Set([...stubs.files.values(), givenCode].join('\n').match(/\w+/g))
  return lab.steps.flatMap((step) => {
    const tasks = stubs.tasks.filter((task) => task.step === step.id)
    const box = quotedBlocks(proseOf(step.id)).find((block) => block.startsWith(`**Task ${step.id}**`))
    if (!box) return [`step ${step.id} has no box "> **Task ${step.id}** — file …, symbols …"`]
    const spans = codeSpans(box)
    const problems: string[] = []
    for (const file of step.files) {
      if (!spans.some((span) => span.endsWith(`src/${file}`)))
        problems.push(`the box of ${step.id} does not name src/${file}`)
    }
    const heading = codeSpans(box.split('\n\n')[0]!)
    for (const file of step.files) {
      const hasTask = tasks.some((task) => task.file.endsWith(`/src/${file}`))
      if (!hasTask && heading.includes(`src/${file}`))
        problems.push(`the box of ${step.id} begins with src/${file}, which has nothing to write`)
    }
    for (const { symbol } of tasks) {
      if (!spans.includes(symbol)) problems.push(`the box of ${step.id} does not name the symbol ${symbol}`)
    }
    for (const name of spans.flatMap(namesIn)) {
      if (!knownNames.has(name))
        problems.push(`the box of ${step.id} names ${name}, which is not in the stubs or the given code`)
    }
    return problems
  })
}

/** The names in a symbol or a call: `Queue` and `pop` for `Queue.pop(nowMs)`. Other code, such as a path, has none. */
function namesIn(span: string): string[] {
  const [, symbol] = /^([#A-Za-z_][#\w.]*)(?:\(.*\))?$/.exec(span) ?? []
  return symbol?.match(/\w+/g) ?? []
}

/** Each step ends with upstream's file and function: "Read the real thing: [`fit.go`](https://…), function `fitsRequest`." */
function checkSources(proseOf: ProseOf, { lab }: GuideWorld): string[] {
  return lab.steps.flatMap(({ id }) => {
    const paragraphs = proseOf(id).split('\n\n')
    const source = paragraphs.find((paragraph) => paragraph.startsWith('Read the real thing:')) ?? ''
    const names = codeSpans(source.replace(/\[[^\]]*\]/g, ''))
    return source.includes('](https://') && names.length > 0
      ? []
      : [`step ${id} lacks "Read the real thing: [\`FILE\`](https://…), function \`NAME\`."`]
  })
}

/** `Raft.step`: if the class exists, the member must exist, too. */
function checkMembers(prose: string, { stubs }: GuideWorld): string[] {
  const members = new Map<string, Set<string>>()
  for (const [path, text] of stubs.files) {
    if (!path.endsWith('.ts')) continue
    for (const { symbol, kind } of parseFile(path, text).declarations) {
      const [owner, member] = symbol.split('.')
      if (kind === 'class') members.set(symbol, members.get(symbol) ?? new Set())
      if (member) members.get(owner!)?.add(member)
    }
  }
  return codeSpans(prose).flatMap((span) => {
    const [, owner, member] = /^(\w+)\.(#?\w+)(\(.*\))?$/.exec(span) ?? []
    const known = owner ? members.get(owner) : undefined
    return known && member && !known.has(member) ? [`${owner} has no member ${member} (\`${span}\`)`] : []
  })
}

/** `import { Queue } from '#scheduler/queue.ts'` in an example: this must be a file that learners write, and it must export the name. */
function checkImports(guide: string, { stubs }: GuideWorld): string[] {
  const imports = guide.matchAll(/^import \{ ([^}]+) \} from '#(?!kit\/)\w+\/(?!given\/)([^']+)'$/gm)
  return [...imports].flatMap(([, names, file]) => {
    const exported = parseFile(file!, stubs.files.get(file!) ?? '').declarations.map(({ symbol }) => symbol)
    return names!
      .split(', ')
      .filter((name) => !exported.includes(name))
      .map((name) => `src/${file} has no ${name}`)
  })
}

function quotedBlocks(text: string): string[] {
  return [...text.matchAll(/(?:^> ?.*\n?)+/gm)].map(([block]) => block.replace(/^> ?/gm, '').trim())
}
