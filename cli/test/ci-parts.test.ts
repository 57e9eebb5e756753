import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { ADD_ONS } from '#extras/list.mjs'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { readTestFiles } from '#testing/test-tags.ts'
import { CI_PARTS, FOLDERS_OF_PART, partOf } from './ci-parts.ts'

const read = (path: string) => readFileSync(join(repositoryRoot, path), 'utf8')
const ofLabs = listFiles(join(repositoryRoot, 'labs'), true).filter((path) => /^[^/]+\/tests\/.*\.test\.ts$/.test(path))
const files = [...readTestFiles(repositoryRoot).map(({ path }) => path), ...ofLabs.map((path) => `labs/${path}`)]
const isOfAddOn = (path: string) => ADD_ONS.some(({ folder }) => path === `${folder}/`)
const ALL_PARTS = [...CI_PARTS, 'windows']

it.each([
  ['cli/checker/sample-class.test.ts', 'checker'],
  ['cli/update/update.test.ts', 'commands'],
  ['tests/guides/labs.docker.test.ts', 'course'],
  ['tests/controllers/workloads.test.ts', 'components'],
])('%s belongs to the part %s', (path, part) => {
  expect(partOf(path)).toBe(part)
})

it('each test file has a part, and each folder of a part has test files', () => {
  expect(() => files.map(partOf)).not.toThrow()
  expect(() => partOf('kit/new/a.test.ts')).toThrow('belongs to no part')
  const folders = Object.values(FOLDERS_OF_PART)
    .flat()
    .filter((folder) => !folder.startsWith('extras/') || isOfAddOn(folder))
  expect(folders.filter((folder) => !files.some((path) => path.startsWith(folder)))).toEqual([])
})

it('no path of a test file contains that of another, because Vitest would run both in its part', () => {
  expect(files.filter((path) => files.some((other) => other !== path && other.includes(path)))).toEqual([])
})

it('.ci/run and the workflow know all parts', () => {
  expect(read('.ci/run')).toContain(`    ${ALL_PARTS.join(' | ')})`)
  const lists = [...read('.github/workflows/ci.yml').matchAll(/'(\[[^']*\])'/g)]
  const [ofPullRequest, atNight = []] = lists.map(([, list]) => JSON.parse(list!) as string[])
  expect(ofPullRequest).toEqual(ALL_PARTS)
  const jobsOf = (part: string) => {
    const count = atNight.filter((job) => job.startsWith(`${part} `)).length
    if (count <= 1) return [`${part} --all`]
    return Array.from({ length: count }, (_, index) => `${part} --all --share ${index + 1}/${count}`)
  }
  expect(atNight).toEqual([...CI_PARTS.flatMap(jobsOf), 'windows'])
})

it("the map in CONTRIBUTING.md names first the part that has a folder's own tests", () => {
  const rows = read('CONTRIBUTING.md')
    .split('\n')
    .filter((line) => /^\| `\S+\/`/.test(line))
    .map((line) => line.split('|').map((cell) => [...cell.matchAll(/`([^`]+)`/g)].map(([, name]) => name!)))
  const partsOf = new Map(rows.flatMap(([, folders = [], , parts = []]) => folders.map((folder) => [folder, parts])))
  expect([...partsOf.values()].flat().filter((part) => !ALL_PARTS.includes(part))).toEqual([])
  const folders = [...partsOf.keys()].sort((a, b) => b.length - a.length)
  const firstPartFor = (path: string) => partsOf.get(folders.find((folder) => path.startsWith(folder)) ?? '')?.[0]
  expect(files.filter((path) => firstPartFor(path) !== partOf(path))).toEqual([])
})
