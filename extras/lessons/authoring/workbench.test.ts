import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { chapterFiles } from '../edition/chapter-files.ts'
import { diffText, readCheckpoints } from '../engine/checkpoints.ts'
import { folderOf } from '../engine/lesson.ts'
import { codeOf } from '../engine/lesson-code.ts'
import { readChapterCode } from '../engine/read-chapter-code.ts'
import { lessonFiles, readChapters } from '../engine/read-chapters.ts'
import { insertLesson, moveLesson } from './arrange.ts'
import { checkpointFile } from './lessons.ts'
import { readEdited, store, unpack, workbenchOf } from './workbench.ts'

const model = readChapters(repositoryRoot)[0]!
const folder = folderOf(model)
/** Each of the lessons a, b and c sets its own constant. */
const code = (a: number, b: number, c: number) => `const a = ${a}\n\nconst b = ${b}\n\nconst c = ${c}\n`
let root: string

const chapter = () => readChapters(root)[0]!
const checkpoints = () => readCheckpoints(root, chapter())
const unpacked = (at: number) => join(root, checkpointFile(workbenchOf(model), at))
const pack = (asIs = false) =>
  store(
    root,
    chapter(),
    readEdited(root, chapter(), asIs, (text) => text),
  )

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'workbench-'))
  for (const path of [`labs/${model.lab}/lab.yaml`, `${folder}/chapter.md`, 'extras/lessons/shop/lessons']) {
    cpSync(join(repositoryRoot, path), join(root, path), { recursive: true })
  }
  const text = readFileSync(join(repositoryRoot, folder, lessonFiles(repositoryRoot, model)[0]!), 'utf8')
  const lesson = text.replace(/^id: .*\r?\n/m, '')
  writeFiles(root, [
    ...['01-a', '02-b', '03-c'].map((name) => [`${folder}/${name}.md`, lesson] as const),
    [`${folder}/00-start.diff`, diffText(model, '', code(0, 0, 0))],
    [`${folder}/01-a.diff`, diffText(model, code(0, 0, 0), code(1, 0, 0))],
    [`${folder}/02-b.diff`, diffText(model, code(1, 0, 0), code(1, 1, 0))],
    [solutionFile(model.file), code(1, 1, 1)],
  ])
})
afterEach(() => rmSync(root, { recursive: true }))

it('inserts a lesson, and carries its lines into the later checkpoints and the solution', () => {
  insertLesson(root, chapter(), 2, 'new', false)
  writeFileSync(unpacked(2), code(2, 0, 0))
  pack()
  expect(lessonFiles(root, model)).toEqual(['01-a.md', '02-new.md', '03-b.md', '04-c.md'])
  expect(checkpoints()).toEqual([code(0, 0, 0), code(1, 0, 0), code(2, 0, 0), code(2, 1, 0), code(2, 1, 1)])
})

it('moves a lesson with its lines, also the last one', () => {
  moveLesson(root, chapter(), 3, 1)
  expect(chapter().lessons.map(({ id }) => id)).toEqual(['scheduler-c', 'scheduler-a', 'scheduler-b'])
  expect(checkpoints()).toEqual([code(0, 0, 0), code(0, 0, 1), code(1, 0, 1), code(1, 1, 1)])
})

it('stores nothing at a conflict, and goes on when it is resolved', () => {
  const before = checkpoints()
  unpack(root, chapter())
  writeFileSync(unpacked(1), code(2, 5, 0))
  expect(pack).toThrow(/conflict in .*02\.ts \(b\)/)
  expect(pack).toThrow(/still has the marks/)
  expect(checkpoints()).toEqual(before)
  writeFileSync(unpacked(2), code(2, 6, 0))
  pack()
  expect(checkpoints().slice(1)).toEqual([code(2, 5, 0), code(2, 6, 0), code(2, 6, 1)])
})

it('carries nothing over if the files are taken as they are', () => {
  unpack(root, chapter())
  writeFileSync(unpacked(1), code(1, 5, 0))
  pack(true)
  expect(checkpoints().slice(1)).toEqual([code(1, 5, 0), code(1, 1, 0), code(1, 1, 1)])
})

it('loses neither an unpacked edit nor one of the solution', () => {
  unpack(root, chapter())
  writeFileSync(unpacked(1), code(2, 0, 0))
  writeFileSync(join(root, solutionFile(model.file)), code(1, 1, 7))
  expect(() => unpack(root, chapter())).toThrow(/edits that are not packed/)
  pack()
  expect(checkpoints().at(-1)).toBe(code(2, 1, 7))
})

it('names a lesson that has no difference', () => {
  rmSync(join(root, folder, '02-b.diff'))
  expect(() => unpack(root, chapter())).toThrow(/02-b\.diff is missing/)
})

it('keeps a hunt out of the later checkpoints, and out of an edition without checkpoints', () => {
  insertLesson(root, chapter(), 2, 'bug', true)
  writeFileSync(unpacked(2), code(-1, 0, 0))
  pack()
  expect(checkpoints().slice(1)).toEqual([code(1, 0, 0), code(1, 0, 0), code(1, 1, 0), code(1, 1, 1)])
  const hunt = codeOf(readChapterCode(root, chapter()), chapter().lessons[1]!)
  expect(hunt).toMatchObject({ before: code(-1, 0, 0), after: code(1, 0, 0) })
  expect([...chapterFiles(root, chapter(), false).keys()].filter((path) => path.includes('bug'))).toEqual([])
})

it('brings a helper, an outline, and what these need', () => {
  insertLesson(root, chapter(), 2, 'new', false)
  const path = join(root, folder, '02-new.md')
  writeFileSync(path, readFileSync(path, 'utf8').replace('hints:', "brings: [helper, 'function task() {}']\nhints:"))
  const imports = "import { pause } from '#kit/clock.ts'"
  const helper = '/** It is given. */\nconst helper = () => pause(c)'
  writeFileSync(unpacked(2), `${imports}\n\n${helper}\n\nfunction task() { helper() }\n\n${code(1, 0, 0)}`)
  pack()
  const { before, given } = codeOf(readChapterCode(root, chapter()), chapter().lessons[1]!)
  expect(given.map(({ name }) => name).sort()).toEqual(['c', 'helper', 'pause', 'task'])
  expect(before).toBe(`${imports}\n${helper}\n\nfunction task() {}\n\n${code(1, 0, 0)}`)
})
