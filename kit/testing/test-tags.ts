/**
 * A test file says in its head comment when and how it runs, with a line such as `@module-tag slow` for each tag.
 *
 * Vitest knows these tags, too, but it loads a file even to skip its tests. So this module reads them beforehand, and
 * `kit-projects.ts` gives each Vitest project only its own files.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFiles } from '#kit/system/file-tree.ts'

export const TAGS = {
  slow: 'A plain `npm test` leaves the file out.',
  'own-process': 'The file shares its process with no other file.',
  browser: 'A browser talks to a server, so this slow file waits until the tests with Docker have ended.',
  network: "This slow file installs packages from npm's registry, in a process of its own.",
  early: 'The file takes long, so it begins before the others.',
  'not-sampled': '`--sampled` leaves this slow file or test out.',
} as const

export type Tag = keyof typeof TAGS

declare module 'vitest' {
  interface TestTags {
    /** The other tags have an effect only on a whole file. */
    forOneTest: 'not-sampled'
  }
}

export type ProjectName =
  'shared' | 'alone' | 'docker' | 'slow' | 'slow-shared' | 'slow-mocks' | 'slow-pages' | 'slow-installs'

export interface TestFile {
  /** From the repository's root, written with `/`. */
  readonly path: string
  readonly tags: readonly Tag[]
  readonly project: ProjectName
}

/** The folders with the kit's own tests. An edition, a package or a workshop lacks some of them. */
const TEST_FOLDERS: readonly string[] = ['authoring', 'checker', 'cli', 'extras', 'kit', 'tests']

const ONLY_FOR_SLOW_FILES: readonly Tag[] = ['browser', 'network', 'not-sampled']

/** The kit's own test files. The tests of the labs have no tags, because learners run them in other ways, too. */
export function readTestFiles(root: string): TestFile[] {
  return TEST_FOLDERS.flatMap((folder) => listFiles(join(root, folder), true).map((path) => `${folder}/${path}`))
    .filter((path) => path.endsWith('.test.ts') && !path.includes('/node_modules/'))
    .map((path) => parseTestFile(path, readFileSync(join(root, path), 'utf8')))
}

/** Throws if a tag is misspelt, or would have no effect. */
export function parseTestFile(path: string, text: string): TestFile {
  const tags = parseTags(path, text)
  const needsSlow = tags.find((tag) => ONLY_FOR_SLOW_FILES.includes(tag))
  if (needsSlow && !tags.includes('slow')) {
    throw new Error(`${path} has the tag "${needsSlow}", so it also needs the tag "slow".`)
  }
  return { path, tags, project: chooseProject(path, tags, text) }
}

function parseTags(path: string, text: string): Tag[] {
  // This also finds lines that Vitest would silently ignore, such as one with two tags.
  const lines = text.match(/^.*@module.?tag.*$/gim) ?? []
  return lines.map((line) => {
    const name = /^(?:\/\*\*| \*) @module-tag (\S+)(?: \*\/)?$/.exec(line)?.[1]
    if (name !== undefined && Object.hasOwn(TAGS, name)) return name as Tag
    throw new Error(
      `${path} has an invalid tag: "${line.trim()}". Give each tag a line in the head comment, ` +
        `such as " * @module-tag slow". The tags are ${Object.keys(TAGS).join(', ')}.`,
    )
  })
}

function chooseProject(path: string, tags: readonly Tag[], text: string): ProjectName {
  const mocksModules = /^\s*vi\.(mock|doMock)\(/m.test(text)
  // In a shared process, fake timers would also catch the retries that an earlier file's components are still making.
  const needsOwnProcess = tags.includes('own-process') || text.includes('vi.useFakeTimers(')
  if (!tags.includes('slow')) {
    if (mocksModules || needsOwnProcess) return 'alone'
    return path.endsWith('.docker.test.ts') ? 'docker' : 'shared'
  }
  if (tags.includes('network')) return 'slow-installs'
  // Both of these projects wait for the tests with Docker.
  if (tags.includes('browser')) return needsOwnProcess ? 'slow-installs' : 'slow-pages'
  if (mocksModules) return 'slow-mocks'
  return needsOwnProcess ? 'slow' : 'slow-shared'
}
