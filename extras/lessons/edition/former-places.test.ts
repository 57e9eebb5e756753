/** Up to version 2.0, each lab had its chapters. What somebody has changed there must come along to their new place. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { writeStudentsFolder } from '#cli/edition/write-students-folder.ts'
import { writeTeachersFolder } from '#cli/edition/write-teachers-folder.ts'
import { update } from '#cli/update/update.ts'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'

const OLD_CHAPTER = 'labs/03-scheduler/lessons/scheduler'
const CHAPTERS = 'extras/lessons/chapters'
const CHAPTER = `${CHAPTERS}/scheduler`
const GUIDE = 'labs/03-scheduler/guide/01-queue.md'
const OLD_ENDING = 'Read [the guide](../../guide/01-queue.md#task).\n'
const ENDING = `Read [the guide](../../../../${GUIDE}#task).\n`

const OLD = new Map([
  ['.gitignore', '.lab/\n'],
  [GUIDE, 'Queue\n'],
  [`${OLD_CHAPTER}/chapter.md`, OLD_ENDING],
  [`${OLD_CHAPTER}/01-bind.md`, 'Bind\n'],
  [`${OLD_CHAPTER}/01-bind.diff`, '+bind()\n'],
  [`${OLD_CHAPTER}/02-loop.md`, 'Loop\n'],
  ['labs/04-controllers/lessons/deployments/chapter.md', 'Deployments\n'],
  ['kit/course/lessons/record.ts', 'old()\n'],
  ['kit/shop/lessons/open.md', 'Open\n'],
])
const NEW = new Map([
  ['.gitignore', '.lab/\n'],
  [GUIDE, 'Queue\n'],
  [`${CHAPTER}/chapter.md`, ENDING],
  [`${CHAPTER}/01-bind.md`, 'Bind\n'],
  [`${CHAPTER}/01-bind.diff`, '+bind()\n'],
  [`${CHAPTER}/02-loop.md`, 'Loop\n'],
  [`${CHAPTERS}/deployments/chapter.md`, 'Deployments\n'],
  ['extras/lessons/engine/record.ts', 'current()\n'],
  ['extras/lessons/shop/lessons/open.md', 'Open\n'],
])
/** The new version after `changeLessons`. */
const CHANGED = {
  [GUIDE]: 'Queue\n',
  [`${CHAPTER}/chapter.md`]: `${ENDING}It is due on Friday.\n`,
  [`${CHAPTER}/01-bind.md`]: 'My bind\n',
  [`${CHAPTER}/01-bind.diff`]: '+bind()\n',
  [`${CHAPTER}/03-mine.md`]: 'Mine, after [binding](01-bind.md)\n',
  'extras/lessons/engine/record.ts': 'current()\n',
  'extras/lessons/shop/lessons/open.md': 'My shop\n',
}

let folder: string
let classroom: string
let student: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'former-places-'))
  classroom = join(folder, 'classroom')
  student = join(folder, 'student')
  writeTeachersFolder(classroom, OLD, new Map())
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

function changeLessons(root: string): void {
  writeFiles(root, [
    [`${OLD_CHAPTER}/chapter.md`, `${OLD_ENDING}It is due on Friday.\n`],
    [`${OLD_CHAPTER}/01-bind.md`, 'My bind\n'],
    [`${OLD_CHAPTER}/03-mine.md`, 'Mine, after [binding](01-bind.md)\n'],
    ['kit/shop/lessons/open.md', 'My shop\n'],
  ])
  rmSync(join(root, OLD_CHAPTER, '02-loop.md'))
  rmSync(join(root, 'labs/04-controllers/lessons'), { recursive: true })
}

/** Without the hidden ones. */
function filesIn(root: string): Record<string, string> {
  return Object.fromEntries([...readFiles(root)].filter(([path]) => !path.startsWith('.')))
}

describe("a teacher's edition", () => {
  it('keeps edited, added and deleted lessons, in this version and in a later one', () => {
    changeLessons(classroom)
    for (const _ of ['this version', 'a later one']) {
      const { notes } = writeTeachersFolder(classroom, NEW, new Map())
      expect(filesIn(classroom)).toEqual(CHANGED)
      expect(notes.filter((note) => note.endsWith('stays removed'))).toEqual([
        `${CHAPTER}/02-loop.md stays removed`,
        `${CHAPTERS}/deployments stays removed`,
      ])
    }
  })

  it('gets no new lesson of a deleted chapter, but the chapters of a new lab', () => {
    for (const lab of ['03-scheduler', '04-controllers'])
      rmSync(join(classroom, 'labs', lab, 'lessons'), { recursive: true })
    const next = new Map([...NEW, [`${CHAPTER}/04-new.md`, ''], [`${CHAPTERS}/kubelet/chapter.md`, '']])
    writeTeachersFolder(classroom, next, new Map())
    expect([...readFiles(join(classroom, CHAPTERS)).keys()]).toEqual(['kubelet/chapter.md'])
  })

  it('gets back the code that runs the lessons', () => {
    rmSync(join(classroom, 'kit/course'), { recursive: true })
    const { notes } = writeTeachersFolder(classroom, NEW, new Map())
    expect(notes).toEqual(['extras/lessons/engine is back, because the edition cannot run without it'])
  })

  it('takes checkpoints back that an earlier version had', () => {
    writeTeachersFolder(classroom, new Map([...NEW].filter(([path]) => !path.endsWith('.diff'))), new Map())
    expect(Object.keys(filesIn(classroom)).filter((path) => path.endsWith('.diff'))).toEqual([])
  })
})

describe("a student's zip", () => {
  it("gets the teacher's lessons at their new place, with nothing to merge", () => {
    changeLessons(classroom)
    writeFiles(student, readFiles(classroom))
    writeTeachersFolder(classroom, NEW, new Map())

    const { notes } = writeStudentsFolder(student, readFiles(classroom), new Map())

    expect([filesIn(student), notes]).toEqual([CHANGED, []])
  })

  it("keeps the student's own notes in a lesson", () => {
    writeFiles(student, readFiles(classroom))
    writeFiles(student, [[`${OLD_CHAPTER}/01-bind.md`, 'My notes\n']])
    writeStudentsFolder(student, NEW, new Map())
    expect(filesIn(student)[`${CHAPTER}/01-bind.md`]).toBe('My notes\n')
  })
})

it('a clone keeps edited, added and deleted lessons', () => {
  const settings = ['-c', 'user.name=Ada', '-c', 'user.email=ada@example.org', '-c', 'commit.gpgsign=false']
  const git = (...args: string[]) => execFileSync('git', [...settings, ...args], { cwd: student, encoding: 'utf8' })
  const commit = (files: ReadonlyMap<string, string>) => {
    git('rm', '-r', '--quiet', '--ignore-unmatch', '.')
    writeFiles(student, files)
    git('add', '--all')
    git('commit', '--quiet', '--message', 'A version')
    return git('rev-parse', 'HEAD').trim()
  }
  writeFiles(student, OLD)
  git('init', '--quiet')
  const old = commit(OLD)
  const target = commit(NEW)
  git('reset', '--quiet', '--hard', old)
  changeLessons(student)

  update(student, target, () => {}, student)

  expect(filesIn(student)).toEqual(CHANGED)
})
