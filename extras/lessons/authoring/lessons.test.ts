/**
 * The gate of the lessons. It prints the words and the new lines of each.
 *
 * @module-tag slow
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { loadComponent, loadProgram } from '../engine/load-in-node.ts'
import { readChapterCode } from '../engine/read-chapter-code.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { checkLesson, checkpointFile, checkQuestions, unpackCheckpoints } from './lessons.ts'

const chapters = readChapters(root)
// Only inside the kit do imports such as `#kit/…` work.
mkdirSync(join(root, '.lab'), { recursive: true })
const folder = mkdtempSync(join(root, '.lab', 'checkpoints-'))
for (const chapter of chapters) unpackCheckpoints(root, chapter, join(folder, chapter.id))
const summaries: string[] = []

afterAll(() => {
  console.log(summaries.join('\n'))
  rmSync(folder, { recursive: true, force: true })
})

describe.each(chapters)('the chapter $id', (chapter) => {
  const code = readChapterCode(root, chapter)

  it.each(chapter.lessons)('lesson $name does what its text says', async (lesson) => {
    const { problems, summary } = await checkLesson(root, chapter, lesson, join(folder, chapter.id), code)
    summaries.push(summary)
    expect(problems).toEqual([])
  })

  it('has no two scenes with the same title, by which lessons name them', async () => {
    const program = await loadProgram(root, chapter)
    const { exports } = await loadComponent(checkpointFile(join(folder, chapter.id), 0))
    const scenes = [...program.lessonScenes(exports as never), ...program.stepScenes(exports as never)]
    const titles = scenes.map(({ title }) => title)
    expect(titles.filter((title, at) => titles.indexOf(title) !== at)).toEqual([])
  })

  it("names none of the step's scenes in the `also` of its last lesson", async () => {
    const program = await loadProgram(root, chapter)
    const { exports } = await loadComponent(checkpointFile(join(folder, chapter.id), 0))
    const { alsoPasses } = chapter.lessons.at(-1)!
    expect(program.stepScenes(exports as never).filter(({ title }) => alsoPasses.includes(title))).toEqual([])
  })

  it('has a reply to each answer, and its right answers cannot be guessed from their form', () => {
    expect(checkQuestions(chapter)).toEqual([])
  })

  it('begins with two questions about earlier chapters, unless it is the first', () => {
    expect(chapter.review).toHaveLength(chapter === chapters[0] ? 0 : 2)
  })
})

it('finds questions that can be guessed without reading them, and an answer without a reply', () => {
  const answers = [
    { text: 'Short.', reply: 'No.' },
    { text: 'The longest one.', reply: 'Yes.' },
    { text: 'Not as long.' },
  ]
  const lesson = { ...chapters[0]!.lessons[0]!, name: 'a-b', question: { text: '', answers, right: 1, evidence: '' } }
  expect(checkQuestions({ lessons: [lesson] })).toEqual([
    'An answer of a-b has no reply.',
    'The longest answer is right in 1 of 1 lessons: a-b.',
  ])
})

it('no checkpoint has a type error', () => {
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ extends: '../../tsconfig.json', include: ['.'] }))
  // On Windows, the programs in node_modules/.bin start only in a shell.
  const tsc = join(root, 'node_modules/typescript/bin/tsc')
  const { status, stdout } = spawnSync(process.execPath, [tsc, '-p', folder], { encoding: 'utf8' })
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' })
})
