import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { hasPassedExam, prepareExamRecord } from './finale-record.ts'

it('counts a passed examination until a file changes', () => {
  const root = mkdtempSync(join(tmpdir(), 'exam-record-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  cpSync(join(repositoryRoot, 'labs/03-scheduler/lab.yaml'), join(root, 'labs/03-scheduler/lab.yaml'))
  const save = (text: string) => writeFiles(root, [['labs/03-scheduler/src/small-scheduler.ts', text]])
  save('first')
  const recordPass = prepareExamRecord(root)
  expect(hasPassedExam(root)).toBe(false)
  recordPass()
  expect(hasPassedExam(root)).toBe(true)
  save('second')
  expect(hasPassedExam(root)).toBe(false)
})
