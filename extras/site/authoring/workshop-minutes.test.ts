import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { fill, path } from './workshop-minutes.ts'

it("The workshop's minutes are those of its exercises. If not: npm run stubs", () => {
  const page = readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')
  const outdated = page.replace(/^(\| \d+:\d\d \|[^|]+\|[^|]+\| )\d+ \|/gm, '$1999 |')
  expect(outdated).not.toBe(page)
  expect(fill(outdated, { root, labs: readCatalog() })).toBe(page)
})
