/**
 * `npm run checkpoints -- unpack | pack | check <chapter> [<lesson>]`: for those who write lessons.
 *
 * `unpack` writes the chapter's checkpoints as files into `.lab/checkpoints/<chapter>/`, where you can edit them.
 * `pack` formats these files, stores them as differences, and checks the chapter. The last checkpoint is the solution:
 * edit it in `solutions/`. `check` only checks. With the number of a lesson, `pack` and `check` show its runs before
 * and after.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { writeCheckpoints } from '#course/lessons/checkpoints.ts'
import type { Chapter } from '#course/lessons/lesson.ts'
import { readChapters } from '#course/lessons/read-chapters.ts'
import { runLines } from '#course/lessons/run-text.ts'
import { UsageError } from '#course/terminal/usage-error.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { checkVariants } from '../gate/lesson-variants.ts'
import { checkLesson, checkpointFile, unpackCheckpoints } from '../gate/lessons.ts'

export async function main(args: string[]): Promise<number> {
  const [action = '', id, number] = parseArgs({ args, allowPositionals: true, options: {} }).positionals
  const chapters = readChapters(root)
  const chapter = chapters.find((each) => each.id === id)
  if (!chapter || !['unpack', 'pack', 'check'].includes(action)) {
    throw new UsageError(`Say unpack, pack or check, and then one of ${chapters.map((each) => each.id).join(', ')}.`)
  }
  const folder = join(root, '.lab/checkpoints', chapter.id)
  if (action === 'unpack') {
    unpackCheckpoints(root, chapter, folder)
    console.log(`The checkpoints are in ${folder}`)
    return 0
  }
  if (action === 'pack') {
    const texts = chapter.lessons.map((_, at) => formatted(chapter, readFileSync(checkpointFile(folder, at), 'utf8')))
    writeCheckpoints(root, chapter, texts)
  }
  return check(chapter, number)
}

async function check(chapter: Chapter, only: string | undefined): Promise<number> {
  const folder = join(root, '.lab/checked', chapter.id)
  unpackCheckpoints(root, chapter, folder)
  let exitCode = 0
  for (const lesson of chapter.lessons.filter(({ number }) => !only || number === Number(only))) {
    const { summary, before, after, ...checked } = await checkLesson(root, chapter, lesson, folder)
    const problems = [...checked.problems, ...(await checkVariants(root, chapter, lesson, folder))]
    if (only) console.log(['BEFORE', ...runLines(before), '', 'AFTER', ...runLines(after), ''].join('\n'))
    console.log([summary, ...problems.map((problem) => `    ${problem}`)].join('\n'))
    if (problems.length > 0) exitCode = 1
  }
  return exitCode
}

/** As the solution is formatted. */
function formatted({ file }: Chapter, text: string): string {
  const args = ['format', `--stdin-file-path=${solutionFile(file)}`]
  return execFileSync(join(root, 'node_modules/.bin/biome'), args, { cwd: root, input: text, encoding: 'utf8' })
}
