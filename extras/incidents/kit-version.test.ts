import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { LAB_OF } from '#loading/lab-of.ts'
import { kitVersion, VERSION_FILE } from './kit-version.ts'

const KIT = {
  'extras/incidents/check.ts': 'check()\n',
  'kit/core/clock.ts': 'now()\n',
  'solutions/03-scheduler/queue.ts': 'pop()\n',
  ...Object.fromEntries(Object.values(LAB_OF).map((lab) => [`labs/${lab}/given/types.ts`, ''])),
}

function versionWith(changes: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(tmpdir(), 'kit-version-'))
  try {
    for (const [path, text] of Object.entries({ ...KIT, ...changes })) {
      mkdirSync(dirname(join(root, path)), { recursive: true })
      writeFileSync(join(root, path), text)
    }
    return kitVersion(root)
  } finally {
    rmSync(root, { recursive: true })
  }
}

it.each([
  'extras/incidents/check.ts',
  'kit/shop/traffic.ts',
  'kit/simulation/network.ts',
  'labs/02-apiserver/given/http/routes.ts',
  'solutions/03-scheduler/queue.ts',
])('a change of %s makes another version', (path) => {
  expect(versionWith({ [path]: 'changed()\n' })).not.toBe(versionWith({}))
})

it('the work of a learner, docs, tests and line ends make no other version', () => {
  const changes = {
    'labs/03-scheduler/src/queue.ts': 'mine()\n',
    'extras/incidents/README.md': 'More words.\n',
    'extras/incidents/tests/games.ts': 'play()\n',
    'kit/pages/elements.ts': 'draw()\n',
    'extras/incidents/check.test.ts': 'test()\n',
    'extras/incidents/check.ts': 'check()\r\n',
  }
  expect(versionWith(changes)).toBe(versionWith({}))
})

it('a kit that lacks a folder has no version', () => {
  expect(() => kitVersion(join(tmpdir(), 'no-such-kit'))).toThrow('it has no folder')
})

it('an edition has the version that its file names', () => {
  expect(versionWith({ [VERSION_FILE]: '0123456789abcdef\n' })).toBe('0123456789abcdef')
})
