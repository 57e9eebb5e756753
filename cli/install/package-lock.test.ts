/** What package.json must say about the packages that our own dependencies bring along. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'

const read = (name: string) => JSON.parse(readFileSync(join(repositoryRoot, name), 'utf8'))

function lockedWith(mark: 'hasInstallScript' | 'peer'): string[] {
  return Object.entries<Record<string, unknown>>(read('package-lock.json').packages)
    .filter(([, entry]) => entry[mark])
    .map(([path]) => path.split('node_modules/').at(-1)!)
}

it('`allowScripts` refuses each install script, so that `npm install` warns of none', () => {
  const { allowScripts } = read('package.json')
  expect(lockedWith('hasInstallScript').filter((name) => allowScripts[name] !== false)).toEqual([])
})

it('`dependencies` names each peer dependency, because the setting `legacy-peer-deps` would leave it out', () => {
  expect(lockedWith('peer')).toEqual([])
})
