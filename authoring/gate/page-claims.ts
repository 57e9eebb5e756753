/**
 * Checks that everything that a page names exists: files, links, headings, commands and their options.
 */

import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { gitHubAnchorOf, type Lab } from '#course/catalog.ts'
import { LAB_OF } from '#loading/lab-of.ts'
import { SHOP_MANIFEST } from '../../kit/examples/shop/releases.ts'

/** These files exist only in an edition, or once a learner has begun a lesson. */
const CREATED_LATER = ['kit/edition.json', 'labs/lesson-record.json', SHOP_MANIFEST]

export interface PageWorld {
  readonly root: string
  readonly labs: readonly Pick<Lab, 'number' | 'steps'>[]
  /** The scripts of package.json, each with the options that it takes, such as `--runtime`. */
  readonly scripts: ReadonlyMap<string, readonly string[]>
}

/** Returns all problems of a page, as sentences. Its path is relative to the root, and its links are relative to the page. */
export function checkPage(path: string, page: string, world: PageWorld): string[] {
  return [
    ...checkPaths(path, page, world),
    ...checkLinks(path, page, world),
    ...checkCommands(page, world),
    ...checkOptions(page, world),
  ]
}

/**
 * `src/queue.ts`, `kit/simulators/random.ts`, `labs/03-scheduler/`: below the root, or beside the page or its lab's
 * front page. Or an import: `#kit/api/objects.ts`.
 */
function checkPaths(path: string, page: string, { root }: PageWorld): string[] {
  // A relative import begins at the learner's file, so its link says where it leads.
  const prose = withoutCode(page).replace(/\[`\.[^`]+`\]\(/g, '[](')
  const paths = codeSpans(prose).filter((span) =>
    /^(src|tests|kit|labs|solutions|checker|cli|extras|authoring|docs|#kit|#\w+\/given|\.\.?)\/[\w./-]+$/.test(span),
  )
  return paths
    .filter((span) => !CREATED_LATER.includes(span))
    .filter(
      (span) =>
        ![root, join(root, dirname(path).replace(/\/guide$/, ''))].some((place) =>
          existsSync(join(place, fileOf(span))),
        ),
    )
    .map((span) => `there is no ${span}`)
}

function fileOf(path: string): string {
  return path
    .replace(/^#kit\//, 'kit/core/')
    .replace(/^#(\w+)\//, (_, component: string) => `labs/${LAB_OF[component as keyof typeof LAB_OF]}/`)
}

function checkLinks(path: string, page: string, { root }: PageWorld): string[] {
  const links = [...withoutCode(page).matchAll(/\]\(([^)\s]+)(?: "[^"]*")?\)|(?:src|srcset)="([^"]+)"/g)]
  const definitions = withoutCode(page).matchAll(/^\[[^\]\n]+\]: (\S+)/gm)
  return [...links, ...definitions].flatMap(([, link, picture]) => {
    // Markdown allows angle brackets around the target of a link.
    const target = (link ?? picture!).replace(/^<(.*)>$/, '$1')
    if (/^[a-z]+:/.test(target)) return []
    const [linked, anchor] = target.split('#') as [string, string?]
    const file = linked === '' ? join(root, path) : join(root, dirname(path), linked)
    if (linked !== '' && !existsSync(file)) return [`the link ${target} leads nowhere`]
    if (!anchor) return []
    const text = linked === '' ? page : readFileSync(file, 'utf8')
    return headings(text).some((heading) => gitHubAnchorOf(heading.text) === anchor)
      ? []
      : [`the link ${target} names no heading`]
  })
}

/** Commands such as `npm run lab 3.2`: the script, the lab and the step must exist. */
function checkCommands(page: string, { labs, scripts }: PageWorld): string[] {
  const ids = labs.flatMap((lab) => [String(lab.number), ...lab.steps.map((step) => step.id)])
  const commands = [...page.matchAll(/\bnpm (?:run ([a-z][\w-]*)|(start|test))(?: (?:-- )?(\d+(?:\.\d+)?)\b)?/g)]
  return commands.flatMap(([text, run, short, argument]) => {
    const script = run ?? short!
    if (!scripts.has(script)) return [`there is no script for \`${text}\``]
    const takesStep = ['lab', 'hint', 'solution', 'reset', 'guide'].includes(script)
    return takesStep && argument && !ids.includes(argument) ? [`\`${text}\` names what does not exist`] : []
  })
}

function checkOptions(page: string, { scripts }: PageWorld): string[] {
  const commands = [...page.matchAll(/\bnpm (?:run (?:-s |--silent )?([a-z][\w-]*)|(start|test)\b)([^`\n;&]*)/g)]
  return commands.flatMap(([, run, short, rest]) => {
    const script = run ?? short!
    const taken = ['--help', '--silent', ...(scripts.get(script) ?? [])]
    const named = rest!.match(/(?<=\s)--[a-z][a-z-]*/g) ?? []
    return named.filter((option) => !taken.includes(option)).map((option) => `${script} does not take ${option}`)
  })
}

/**
 * The glossary's names must exist in the component, and each row must link to upstream.
 *
 * @param sourcesOf gets a section's title and returns the text of its component's files
 */
export function checkGlossary(glossary: string, sourcesOf: (section: string) => string): string[] {
  return glossary.split(/^## /m).flatMap((section) => {
    if (!section.includes('\n| here |')) return []
    const source = sourcesOf(section.slice(0, section.indexOf('\n')))
    const [, , ...rows] = section.split('\n').filter((line) => line.startsWith('|'))
    return rows.flatMap((row) => {
      const [, ours = '', theirs = ''] = row.split('|')
      const unknown = codeSpans(ours).filter((name) => !new RegExp(`\\b${name}\\b`).test(source))
      return [
        ...unknown.map((name) => `there is no ${name}`),
        ...(theirs.includes('/') ? [] : [`${ours.trim()} leads to no file or page of upstream`]),
      ]
    })
  })
}

export function headings(text: string): { level: number; text: string }[] {
  return [...withoutCode(text).matchAll(/^(#+) (.+?) *$/gm)].map(([, marks, title]) => ({
    level: marks!.length,
    text: title!,
  }))
}

export function codeSpans(text: string): string[] {
  return [...text.matchAll(/`([^`\n]+)`/g)].map(([, span]) => span!)
}

export function withoutCode(text: string): string {
  return text.replace(/^```[\s\S]*?^```$/gm, '')
}
