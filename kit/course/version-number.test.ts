import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { COMMIT_OF_VERSION, RELEASES } from './migrate/releases.ts'
import { versionNumber } from './version-number.ts'

it('the version in package.json is higher than that of every recorded release', () => {
  const isNotLower = (version: string) => version.localeCompare(versionNumber(), 'en', { numeric: true }) >= 0
  expect(Object.keys(COMMIT_OF_VERSION).filter(isNotLower)).toEqual([])
})

it('the changelog begins with this version, and each of its other versions is recorded', () => {
  const changelog = readFileSync(join(repositoryRoot, 'CHANGELOG.md'), 'utf8')
  const versions = [...changelog.matchAll(/^## (\d+\.\d+\.\d+)\s*$/gm)].map(([, version]) => version)
  // The changelog has no sections for the versions before 1.0.
  const recorded = Object.keys(COMMIT_OF_VERSION).filter((version) => !version.startsWith('0.'))
  expect(versions).toEqual([versionNumber(), ...recorded])
})

it('the manual names releases by their versions, and never by their commits', () => {
  const docs = join(repositoryRoot, 'docs')
  for (const page of listFolder(docs).filter((name) => name.endsWith('.md'))) {
    const text = readFileSync(join(docs, page), 'utf8')
    const named = RELEASES.filter((commit) => text.includes(commit))
    expect(named, page).toEqual([])
  }
})
