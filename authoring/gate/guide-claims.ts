/** Checks that are only for guides: the steps of the lab, their tasks, and the members of classes. */

import type { Lab } from '#course/catalog.ts'
import { inLearningOrder, isInCore } from '#course/core.ts'
import { parseFile } from '#course/stubs/declarations.ts'
import type { StubTree } from '#course/stubs/stub-tree.ts'
import { checkPage, codeSpans, headings, type PageWorld, withoutCode } from './page-claims.ts'

/** The section of an extension has these parts, in this order. */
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
const CORE_RHYTHM = RHYTHM.slice(RHYTHM.indexOf('Task'))

export interface GuideWorld extends PageWorld {
  readonly lab: Lab
  readonly stubs: StubTree
  /** The code that a task may refer to, besides the stubs. */
  readonly givenCode: string
}

/** Returns all problems of a guide, as sentences. */
export function checkGuide(guide: string, world: GuideWorld): string[] {
  const prose = withoutCode(guide)
  return [
    ...checkOpening(guide, world),
    ...checkFileLinks(prose),
    ...checkSections(prose, world),
    ...checkSources(prose, world),
    ...checkTasks(prose, world),
    ...checkMembers(prose, world),
    ...checkImports(guide, world),
    ...checkPage(`labs/${world.lab.name}/README.md`, guide, world),
  ]
}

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

function checkSections(prose: string, { lab }: GuideWorld): string[] {
  const problems: string[] = []
  const found = headings(prose).filter(({ level, text }) => level === 2 && /^\d+\.\d+ /.test(text))
  const wanted = inLearningOrder(lab).map((step) => `${step.id} ${step.title}`)
  const titles = found.map(({ text }) => text.replace(/ ★$/, ''))
  for (const title of wanted) if (!titles.includes(title)) problems.push(`there is no section "## ${title}"`)
  for (const title of titles) if (!wanted.includes(title)) problems.push(`"## ${title}" is no step of lab.yaml`)
  if (problems.length === 0 && titles.join() !== wanted.join()) problems.push('the core does not come first')
  for (const step of lab.steps) {
    const parts = headings(sectionOf(prose, step.id)).filter(({ level }) => level === 3)
    const missing = (isInCore(lab, step) ? CORE_RHYTHM : RHYTHM).filter(
      (part) => !parts.some(({ text }) => text === part),
    )
    if (missing.length > 0)
      problems.push(`section ${step.id} lacks ${missing.map((part) => `"### ${part}"`).join(', ')}`)
    if (!sectionOf(prose, step.id).includes('<details>'))
      problems.push(`section ${step.id} folds no answer in <details>`)
  }
  return problems
}

/** The task box of a step must name its files and parts. Each name in it must occur in the code that learners get. */
function checkTasks(prose: string, { lab, stubs, givenCode }: GuideWorld): string[] {
  const knownNames = new Set([...stubs.files.values(), givenCode].join('\n').match(/\w+/g))
  return lab.steps.flatMap((step) => {
    const tasks = stubs.tasks.filter((task) => task.step === step.id)
    const box = quotedBlocks(sectionOf(prose, step.id)).find((block) => block.startsWith(`**Task ${step.id}**`))
    if (!box) return [`section ${step.id} has no box "> **Task ${step.id}** — file …, symbols …"`]
    const spans = codeSpans(box)
    const problems: string[] = []
    for (const file of step.files) {
      if (!spans.some((span) => span.endsWith(`src/${file}`)))
        problems.push(`the box of ${step.id} does not name src/${file}`)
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
function checkSources(prose: string, { lab }: GuideWorld): string[] {
  return lab.steps.flatMap(({ id }) => {
    const paragraphs = sectionOf(prose, id).split('\n\n')
    const source = paragraphs.find((paragraph) => paragraph.startsWith('Read the real thing:')) ?? ''
    const names = codeSpans(source.replace(/\[[^\]]*\]/g, ''))
    return source.includes('](https://') && names.length > 0
      ? []
      : [`section ${id} lacks "Read the real thing: [\`FILE\`](https://…), function \`NAME\`."`]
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

/** The text of `## 3.1 …` up to the next heading of its level. */
function sectionOf(prose: string, id: string): string {
  const start = prose.search(new RegExp(`^## ${id.replace('.', '\\.')} `, 'm'))
  if (start === -1) return ''
  const rest = prose.slice(start + 3)
  const end = rest.search(/^## /m)
  return end === -1 ? rest : rest.slice(0, end)
}

function quotedBlocks(text: string): string[] {
  return [...text.matchAll(/(?:^> ?.*\n?)+/gm)].map(([block]) => block.replace(/^> ?/gm, '').trim())
}
