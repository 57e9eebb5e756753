import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { licencesText } from './licences.ts'

it('has the notices of the packages in the scripts, and of the packages that those depend on', () => {
  const text = licencesText(root)
  const noticeOf = (file: string) => readFileSync(join(root, 'node_modules', file), 'utf8').trim()
  const files = ['minisearch/LICENSE.txt', 'sucrase/LICENSE', 'buffer/LICENSE', 'style-mod/LICENSE']
  expect(files.filter((file) => !text.includes(noticeOf(file)))).toEqual([])
  expect(text).not.toContain('===== puppeteer-core')
})
