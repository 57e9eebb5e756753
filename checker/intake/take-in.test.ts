/** Only the learner's own files come in. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { writeFiles } from '#tests/testing/small-repository.ts'
import { findCode } from './find-code.ts'
import { RejectedSubmission, takeIn } from './take-in.ts'

const src = 'labs/03-scheduler/src'
const submissions = mkdtempSync(join(tmpdir(), 'submissions-'))
afterAll(() => rmSync(submissions, { recursive: true, force: true }))

function submit(name: string, files: Readonly<Record<string, string>>): string {
  mkdirSync(join(submissions, name, src), { recursive: true })
  return writeFiles(join(submissions, name), files)
}

describe('intake', () => {
  const limits = { filesPerLab: 2, bytesPerFile: 100, bytesPerLab: 150, depth: 3 }
  const take = (checkout: string) => takeIn(findCode(checkout, readCatalog()), ['03-scheduler'], limits)

  it('takes only regular TypeScript files', () => {
    const checkout = submit('mixed', { [`${src}/a.ts`]: 'a', [`${src}/deep/b.ts`]: 'b', [`${src}/notes.md`]: 'c' })
    expect([...take(checkout).labs.get('03-scheduler')!.keys()].sort()).toEqual(['a.ts', 'deep/b.ts'])
  })

  it('refuses linked folders, at every level', () => {
    const real = submit('real', { [`${src}/a.ts`]: 'a' })
    const linkedLab = join(submissions, 'linked-lab')
    mkdirSync(join(linkedLab, 'labs'), { recursive: true })
    symlinkSync(join(real, 'labs/03-scheduler'), join(linkedLab, 'labs/03-scheduler'))
    const linkedFolder = submit('linked-folder', {})
    symlinkSync(join(real, src), join(linkedFolder, src, 'more'))
    for (const checkout of [linkedLab, linkedFolder]) expect(() => take(checkout)).toThrow(RejectedSubmission)
  })

  it.each([
    ['too many files', { [`${src}/a.ts`]: '', [`${src}/b.ts`]: '', [`${src}/c.ts`]: '' }, 'more than 2 files'],
    ['a file too large', { [`${src}/a.ts`]: 'x'.repeat(101) }, 'a.ts is larger than 100 bytes'],
    ['too much in all', { [`${src}/a.ts`]: 'x'.repeat(90), [`${src}/b.ts`]: 'x'.repeat(90) }, 'larger than 150'],
    ['folders too deep', { [`${src}/a/b/c/d.ts`]: '' }, 'nested too deeply'],
  ])('refuses %s', (title, files, reason) => {
    expect(() => take(submit(`limits-${title}`, files))).toThrow(reason)
  })
})
