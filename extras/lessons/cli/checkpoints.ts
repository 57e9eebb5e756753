/**
 * `npm run checkpoints -- unpack | pack | check | insert | move <chapter> …`: for those who write lessons.
 *
 * `unpack scheduler` writes the chapter's checkpoints as files into `.lab/checkpoints/scheduler/`, where you edit them.
 *
 * `pack scheduler [4]` formats these files, carries each edit over to the later ones and to the solution, stores them,
 * and checks the chapter. With `--as-is`, it carries nothing over. `check scheduler [4]` only checks. If you add a
 * lesson's position or name, both commands show how the code runs before and after that lesson.
 *
 * `insert scheduler 9 outline [--hunt]` adds a lesson at position 9. `move scheduler 9 5` moves one, with its lines.
 */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { insertLesson, moveLesson } from '../authoring/arrange.ts'
import { checkVariants } from '../authoring/lesson-variants.ts'
import { checkLesson, checkpointFile, checkQuestions, unpackCheckpoints } from '../authoring/lessons.ts'
import { readEdited, store, unpack, workbenchOf } from '../authoring/workbench.ts'
import { readLastCheckpoint } from '../engine/checkpoints.ts'
import type { Chapter, Lesson } from '../engine/lesson.ts'
import { folderOf } from '../engine/lesson.ts'
import { lessonFiles, readChapters } from '../engine/read-chapters.ts'
import { runLines } from '../engine/run-text.ts'

const ACTIONS = ['unpack', 'pack', 'check', 'insert', 'move']

export async function main(args: string[]): Promise<number> {
  const options = { 'as-is': { type: 'boolean' }, hunt: { type: 'boolean' } } as const
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options })
  const [action = '', id, first, second = ''] = positionals
  const chapters = readChapters(root)
  const chapter = chapters.find((each) => each.id === id)
  if (!chapter || !ACTIONS.includes(action)) {
    const ids = chapters.map((each) => each.id)
    throw new UsageError(`Say one of ${ACTIONS.join(', ')}, and then one of ${ids.join(', ')}.`)
  }
  if (values['as-is'] && action !== 'pack') throw new UsageError('--as-is belongs to pack.')
  if (values.hunt && action !== 'insert') throw new UsageError('--hunt belongs to insert.')

  if (action === 'unpack') {
    unpack(root, chapter)
    console.log(`The checkpoints are in ${workbenchOf(chapter)}`)
  } else if (action === 'insert') {
    const position = Number(first)
    insertLesson(root, chapter, position, second, values.hunt === true)
    console.log(`Write the text in ${folderOf(chapter)}/${lessonFiles(root, chapter)[position - 1]}`)
    console.log(`Write the code in ${checkpointFile(workbenchOf(chapter), position)}`)
    console.log(`Then run: npm run checkpoints -- pack ${chapter.id}`)
  } else if (action === 'move') {
    tellChanges(chapter, () => moveLesson(root, chapter, Number(first), Number(second)))
    console.log(`The lesson is moved. Now run: npm run checkpoints -- check ${chapter.id}`)
  } else {
    if (action === 'pack') tellChanges(chapter, () => pack(chapter, values['as-is'] === true))
    // Packing can finish a move, which changes the order.
    return check(readChapters(root).find((each) => each.id === id)!, first)
  }
  return 0
}

function pack(chapter: Chapter, asIs: boolean): string[] {
  const versions = readEdited(root, chapter, asIs, (text, path) => formatted(chapter, text, path))
  return store(root, chapter, versions)
}

/** @param change returns the files that it has carried a change into */
function tellChanges(chapter: Chapter, change: () => readonly string[]): void {
  const solution = readLastCheckpoint(root, chapter)
  for (const path of change()) console.log(`Carried over to ${path}`)
  if (solution === readLastCheckpoint(root, chapter)) return
  console.log(`${solutionFile(chapter.file)} has changed. Run: npm run stubs`)
}

async function check(chapter: Chapter, only: string | undefined): Promise<number> {
  const isChosen = ({ number, name }: Lesson) =>
    !only || String(number) === only || [only, `${chapter.id}-${only}`].includes(name)
  const lessons = chapter.lessons.filter(isChosen)
  if (lessons.length === 0) throw new UsageError(`The chapter has no lesson with the position or the name "${only}".`)
  const folder = join(root, '.lab/checked', chapter.id)
  unpackCheckpoints(root, chapter, folder)
  let exitCode = 0
  for (const lesson of lessons) {
    const { summary, before, after, ...checked } = await checkLesson(root, chapter, lesson, folder)
    const problems = [...checked.problems, ...(await checkVariants(root, chapter, lesson, folder))]
    if (only) console.log(['BEFORE', ...runLines(before), '', 'AFTER', ...runLines(after), ''].join('\n'))
    console.log([summary, ...problems.map((problem) => `    ${problem}`)].join('\n'))
    if (problems.length > 0) exitCode = 1
  }
  const problems = only ? [] : checkQuestions(chapter)
  for (const problem of problems) console.log(problem)
  return problems.length > 0 ? 1 : exitCode
}

/** As the solution is formatted. */
function formatted({ file }: Chapter, text: string, path: string): string {
  const args = ['format', `--stdin-file-path=${solutionFile(file)}`]
  const biome = join(root, 'node_modules/.bin/biome')
  const { status, stdout, stderr, error } = spawnSync(biome, args, { cwd: root, input: text, encoding: 'utf8' })
  if (status !== 0) throw new UsageError(`${path} cannot be formatted. Has it a syntax error?\n${error ?? stderr}`)
  return stdout
}
