import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#tests/testing/small-repository.ts'
import { readShopLessons } from '../shop/flow/read-shop-lessons.ts'
import { folderOf } from './lesson.ts'
import { lessonFiles } from './read-chapters.ts'

const chapter = { lab: '03-scheduler', id: 'scheduler' }
const COPY_ENDINGS = [' 2', ' (1)', ' - Copy', '-LAPTOP', '.sync-conflict-20250101-120000']

let root: string
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'chapters-'))
})
afterEach(() => rmSync(root, { recursive: true }))

const create = (path: string) => writeFiles(root, { [path]: '' })

it("a sync program's copy of a lesson is ignored", () => {
  for (const ending of ['', ...COPY_ENDINGS]) create(`${folderOf(chapter)}/01-bind${ending}.md`)
  create(`${folderOf(chapter)}/02-bind-again.md`)
  expect(lessonFiles(root, chapter)).toEqual(['01-bind.md', '02-bind-again.md'])
})

it('an author is told about a wrong name that is not that of a copy', () => {
  create(`${folderOf(chapter)}/1-Bind.md`)
  expect(() => lessonFiles(root, chapter)).toThrow("name a lesson's file like")
})

it("a sync program's copy of a shop lesson is ignored", () => {
  cpSync(join(repositoryRoot, 'extras/lessons/shop/lessons'), join(root, 'extras/lessons/shop/lessons'), {
    recursive: true,
  })
  for (const ending of COPY_ENDINGS) create(`kit/shop/lessons/crash${ending}.md`)
  expect(readShopLessons(root)).toEqual(readShopLessons(repositoryRoot))
})
