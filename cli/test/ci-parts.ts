/**
 * The kit's tests, divided into parts by what they guard. A part is the quick and the slow test files of its folders.
 * `.ci/run PART` and `npm test -- --part PART` run one, and the map in CONTRIBUTING.md says which a change needs.
 */
import { UsageError } from '#terminal/usage-error.ts'

/** A file belongs to the part that names the longest beginning of its path. */
export const FOLDERS_OF_PART = {
  course: ['authoring/', 'kit/course/', 'tests/guides/', 'tests/small/'],
  components: ['labs/', 'tests/', 'kit/core/', 'kit/shop/', 'kit/simulation/', 'kit/simulators/'],
  commands: ['cli/', 'kit/loading/', 'kit/pages/', 'kit/terminal/', 'kit/testing/', 'tests/commands/'],
  cluster: ['kit/cluster/', 'cli/cluster/', 'cli/finale/', 'cli/own-code/', 'cli/up/'],
  checker: ['checker/', 'cli/checker/'],
  lessons: ['extras/lessons/'],
  incidents: ['extras/incidents/'],
  site: ['extras/site/'],
} as const satisfies Record<string, readonly string[]>

export type CiPart = keyof typeof FOLDERS_OF_PART

export const CI_PARTS = Object.keys(FOLDERS_OF_PART) as CiPart[]

export function parsePart(name: string): CiPart {
  const part = CI_PARTS.find((each) => each === name)
  if (!part) throw new UsageError(`There is no part "${name}". The parts are ${CI_PARTS.join(', ')}.`)
  return part
}

/** @param path of a test file, from the repository's root */
export function partOf(path: string): CiPart {
  const matches = CI_PARTS.flatMap((part) =>
    FOLDERS_OF_PART[part].filter((folder) => path.startsWith(folder)).map((folder) => ({ part, folder })),
  )
  const [innermost] = matches.sort((a, b) => b.folder.length - a.folder.length)
  if (!innermost) throw new Error(`${path} belongs to no part of the tests. Add its folder to cli/test/ci-parts.ts.`)
  return innermost.part
}
