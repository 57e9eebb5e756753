/** The files of an edition that depend on the labs that it offers. */
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { STUBS } from '#course/stubs/stub-tree.ts'
import { JUNK_FILES } from '#kit/system/junk-files.ts'
import { LAB_OF } from '#loading/lab-of.ts'

/** The text of .gitignore. npm packs no file of this name, so an installed kit has none to copy. */
export const IGNORED = ['node_modules/', '.cluster/', '.lab/', ...JUNK_FILES, ''].join('\n')
/** The rest of .gitignore in a folder that has the checker. */
export const IGNORED_FOR_GRADING = `
# What a teacher keeps here for grading. It has students' data, or tests that they must not see.
/private/
/*.csv
/*.zip
/downloads/
/results/
/week-*.yaml
/assignment-*.yaml
/hidden/
/labs/*/tests/hidden/
`
/** The same line ends on every system. A merge keeps the pass notes of both branches. */
export const ATTRIBUTES = '* text=auto eol=lf\npassed-*.txt merge=union\n'
/** A script that calls tsc begins with this command. */
export const INSTALL_TOOLS = 'node cli/install-tools.mjs'

export function template(name: string): string {
  return readFileSync(join(import.meta.dirname, 'files', name), 'utf8')
}

const WITH_CHECKPOINTS = 'If you are stuck, take a hint, look at the lines, or take the checkpoint.'
const WITHOUT_CHECKPOINTS =
  'If you are stuck, take a hint. This edition has no checkpoints, so take the lessons of a chapter in their order.'

export function readmeFor(offered: readonly Lab[], withCheckpoints: boolean): string {
  const rows = offered.map(
    ({ number, title, name }) => `| ${number} | ${title} | [labs/${name}](labs/${name}/README.md) |`,
  )
  const table = ['| lab | component | guide |', '|---|---|---|', ...rows].join('\n')
  return template('README.md')
    .replace('<!-- labs -->', table)
    .replace('<!-- help -->', withCheckpoints ? WITH_CHECKPOINTS : WITHOUT_CHECKPOINTS)
    .replaceAll(/\bN\b/g, String(offered[0]!.number))
}

/** A README that the teacher has edited stays as it is, so it may be older than the pass notes. */
export function adviceAboutReadme(folder: string): string | undefined {
  const file = join(folder, 'README.md')
  if (!existsSync(file) || readFileSync(file, 'utf8').includes('passed-')) return undefined
  const item = template('README.md')
    .split(/^- /m)
    .find((text) => text.includes('passed-'))
  return `Your README.md does not tell students to hand in their pass notes. Add these lines to it:\n\n- ${item}`
}

/**
 * Packed solutions have no types. Editors and `npm run typecheck` read those of the stubs, or in `labs` what the learner makes of them.
 *
 * @param folder `kit` or `labs`
 */
export function typesFor(root: string, folder: string, offered: readonly Lab[]): string {
  const paths = Object.entries(LAB_OF).flatMap(([component, name]) => {
    const own = folder === 'labs' && offered.some((lab) => lab.name === name) ? 'src' : STUBS
    return [
      [`#${component}/given/*`, [`../labs/${name}/given/*`]],
      [`#${component}/*`, [`../labs/${name}/${own}/*`]],
    ]
  })
  return json({
    extends: '../tsconfig.json',
    compilerOptions: { lib: [folder === 'labs' ? 'es2025' : 'esnext'], paths: Object.fromEntries(paths) },
    include: folder === 'kit' ? ['.', '../extras'] : ['.'],
    exclude: browserCode(root).map((path) => posix.relative(folder, path)),
  })
}

/** It has types of its own. */
function browserCode(root: string): string[] {
  return (JSON.parse(readFileSync(join(root, 'tsconfig.browser.json'), 'utf8')) as { include: string[] }).include
}

export function packageFor(root: string): string {
  const settings = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { scripts: Record<string, string> }
  settings.scripts.typecheck = `${INSTALL_TOOLS} && tsc -p labs`
  return json(settings)
}

const json = (value: unknown) => `${JSON.stringify(value, null, 2)}\n`
