import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { listFolder } from '#kit/system/junk-files.ts'
import { KEYS_OF_BROWSER, KEYS_OF_TAB } from './storage-keys.ts'

const pages = join(import.meta.dirname, '..')
const code = listFolder(pages, { recursive: true })
  .filter((path) => /page[\\/].*\.ts$/.test(path))
  .map((path) => readFileSync(join(pages, path), 'utf8'))
  .join('\n')

it('lists each kind of key that a page stores, so that starting afresh removes it', () => {
  const keys = code.match(/(?<=['`])kit\.[\w.-]+/g)!
  const names = code.match(/(?<=storeInTab\(['`])[\w-]+/g)!
  expect(keys.filter((key) => !KEYS_OF_BROWSER.test(key))).toEqual([])
  expect(names.filter((name) => !KEYS_OF_TAB.test(`kit.${name}./index.html`))).toEqual([])
})
