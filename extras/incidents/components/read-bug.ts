/**
 * Reads the bug that a scenario names from `authoring/mutants`. Only for Node. An edition and the installed package have
 * no mutants.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFolder } from '#kit/system/junk-files.ts'
import { parseYaml } from '#kit/yaml.ts'
import { splitAtCode } from '#loading/find-and-replace.ts'
import { type Bug, CODE_FOLDERS } from './bug.ts'

type Entry = Readonly<Record<'step' | 'name' | 'file' | 'find' | 'replace', string>>

export function hasBugs(root: string): boolean {
  return existsSync(join(root, 'authoring', 'mutants'))
}

/** @param mutant its step and its name: "3.4/advice-forbids" */
export function readBug(root: string, mutant: string): Bug {
  const folder = Object.values(CODE_FOLDERS)[Number.parseInt(mutant, 10) - 1]
  const entries = parseYaml(readFileSync(join(root, 'authoring', 'mutants', `${folder}.yaml`), 'utf8')) as Entry[]
  const entry = entries.find(({ step, name }) => `${step}/${name}` === mutant)
  if (!entry) throw new Error(`There is no mutant ${mutant} in authoring/mutants.`)
  if ('prepare' in entry) throw new Error(`An incident cannot use ${mutant}, because it changes several places.`)
  const path = `${folder}/${entry.file}`
  const find = entry.find.replace(/\n$/, '')
  const wrong = entry.replace.replace(/\n$/, '')
  const problem = `The mutant ${mutant} does not fit solutions/${path}`
  const { head, found, tail } = splitAtCode(readSolution(root, path), find, problem)
  return { path, source: head + wrong + tail, wrong, right: found }
}

export function readSolution(root: string, path: string): string {
  return readFileSync(join(root, 'solutions', path), 'utf8').replaceAll('\r\n', '\n')
}

/**
 * The files of a component's copy. Those that learners write whole, such as the small components, do not run in an
 * incident.
 */
export function listCode(root: string, folder: string): string[] {
  return listFolder(join(root, 'solutions', folder), { recursive: true })
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith('.ts') && !/^ \* @whole\b/m.test(readSolution(root, path)))
    .sort()
}
