/** A teacher's edition from before the steps had pages of their own gets today's version. */

import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { hasRelease } from '#authoring/gate/released-labs.ts'
import { readCatalog } from '#course/catalog.ts'
import { readLabPages } from '#course/guides/guide-files.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { withoutSolutions } from './guide-files.ts'
import { adviceAboutSteps } from './moved-steps.ts'
import { writeTeachersFolder } from './write-teachers-folder.ts'

const LAB = 'labs/03-scheduler'
const README = `${LAB}/README.md`
const [QUEUE, CACHE] = [`${LAB}/guide/01-queue.md`, `${LAB}/guide/02-cache.md`]
const OLD_QUEUE = '## 3.1 Queue\n\nPods wait in [the queue](src/queue.ts).\n\n### Task\n\nWrite it.\n\n'
const OLD_CACHE = '## 3.2 Cache\n\nIt counts.\n'

const labYaml = (...titles: string[]) =>
  `number: 3\ntitle: Scheduler\nsteps:\n${titles
    .map((title, at) => `  - { id: "3.${at + 1}", title: ${title}, points: 1, files: [], tests: [] }\n`)
    .join('')}`
const OLD = new Map([
  [`${LAB}/lab.yaml`, labYaml('Queue', 'Cache')],
  [README, `# Lab 3\n\n${OLD_QUEUE}${OLD_CACHE}`],
])
const NEW = new Map([
  [`${LAB}/lab.yaml`, labYaml('Queue', 'Cache')],
  [README, '# Lab 3\n'],
  [QUEUE, '# 3.1 Queue\n\nPods wait in [the queue](../src/queue.ts).\n\n## Task\n\nWrite it.\n'],
  [CACHE, '# 3.2 Cache\n\nIt counts.\n'],
])

let folder: string
let classroom: string
const takeNewVersion = () => writeTeachersFolder(classroom, NEW, new Map())
const has = (path: string) => existsSync(join(classroom, path))
const advice = () => adviceAboutSteps(classroom, readCatalog(classroom)[0]!)

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'moved-steps-'))
  classroom = join(folder, 'classroom')
  writeTeachersFolder(classroom, OLD, new Map())
})
afterEach(() => rmSync(folder, { recursive: true }))

it('replaces an unchanged guide with its pages, and has nothing to say', () => {
  expect([takeNewVersion().notes, advice(), has(QUEUE), has(CACHE)]).toEqual([[], [], true, true])
})

it('does not bring a deleted guide back as pages, in this version or in a later one', () => {
  rmSync(join(classroom, README))
  for (const _ of ['this version', 'a later one']) {
    expect(takeNewVersion().notes).toContain(`${LAB}/guide stays removed`)
    expect([has(README), has(`${LAB}/guide`)]).toEqual([false, false])
  }
})

it('does not bring a deleted section back as a page', () => {
  writeFiles(classroom, [[README, `# Lab 3\n\n${OLD_QUEUE}`]])
  takeNewVersion()
  takeNewVersion()
  expect([has(QUEUE), has(CACHE)]).toEqual([true, false])
})

it('keeps an edited section, and says to which page it must move', () => {
  const edited = `# Lab 3\n\n${OLD_QUEUE}${OLD_CACHE}\nThis is due on Friday.\n`
  writeFiles(classroom, [[README, edited]])
  takeNewVersion()
  expect(readFileSync(join(classroom, README), 'utf8')).toBe(edited)
  expect(advice().filter((line) => line.startsWith(' '))).toEqual([`  3.2 Cache: ${CACHE}`])
})

it('does not blame the teacher for what we have changed since version 1.3', ({ skip }) => {
  skip(!hasRelease(repositoryRoot, '202c6e95'), 'needs the history of the repository')
  const released = execFileSync('git', ['show', `202c6e95:${README}`], { cwd: repositoryRoot, encoding: 'utf8' })
  writeFiles(folder, [['old.md', withoutSolutions(released).replace(/^## 3\.6 .*/m, '$&\n\nAsk your tutor.')]])
  const lines = adviceAboutSteps(repositoryRoot, readCatalog()[2]!, relative(repositoryRoot, join(folder, 'old.md')))
  expect(lines.filter((line) => line.startsWith(' '))).toEqual([expect.stringMatching(/^ {2}3\.6 /)])
})

it("shows a teacher's own step from its section of the README", () => {
  takeNewVersion()
  const section = '## 3.3 Ours\n\nOur text.\n'
  writeFiles(classroom, [
    [README, `# Lab 3\n\n${section}`],
    [`${LAB}/lab.yaml`, labYaml('Queue', 'Cache', 'Ours')],
  ])
  const pages = readLabPages(classroom, readCatalog(classroom)[0]!)
  expect(pages.map(({ id }) => id)).toEqual(['3.0', '3.1', '3.2', '3.3'])
  expect([pages[0]!.markdown, pages[3]!.markdown, advice()]).toEqual(['# Lab 3\n\n', section, []])
})
