import { afterAll, expect, it } from 'vitest'
import { createSmallRepository, writeFiles } from '#tests/testing/small-repository.ts'
import { importsToWrite } from './wrong-imports.ts'

const FILE = 'labs/03-scheduler/src/filters/own.ts'
const RIGHT = "import { objectKey } from '#kit/api/objects.ts'"

const small = createSmallRepository(false)
afterAll(() => small.remove())
writeFiles(small.root, {
  'package.json': '{ "imports": {} }',
  'kit/core/api/objects.ts': 'export function objectKey() {}\nexport interface Pod {}',
  'kit/core/api/quantity.ts': 'export function parse() {}',
  'kit/core/yaml.ts': 'export function parse() {}',
  'labs/03-scheduler/given/node-info.ts': 'export class NodeInfo {}',
  'labs/04-controllers/given/informer.ts': 'export class Informer {}',
})

function linesFor(text: string, message: string): string[] {
  return importsToWrite(writeFiles(small.root, { [FILE]: text }), FILE, message)
}

it.each(['kit/core/api/objects.ts', '#kit/core/api/objects.ts', '#kit/api/objects', './objects.ts'])(
  'corrects the path %s',
  (path) => {
    expect(linesFor(`import { objectKey, type Pod } from '${path}'`, `Cannot find module '${path}'.`)).toEqual([
      "import { objectKey, type Pod } from '#kit/api/objects.ts'",
    ])
  },
)

it('prefers the file that the wrong path names', () => {
  expect(linesFor("import { parse } from 'kit/core/yaml'", "Cannot find package 'kit/core/yaml'.")).toEqual([
    "import { parse } from '#kit/yaml.ts'",
  ])
})

it.each([
  ['objectKey is not defined', RIGHT],
  ["TypeScript finds an error that may be the cause: Cannot find name 'objectKey'.", RIGHT],
  ['NodeInfo is not defined', "import { NodeInfo } from '#scheduler/given/node-info.ts'"],
  ['plus is not defined', "import { plus } from '../plus.ts'"],
])('adds the import for "%s"', (message, line) => {
  expect(linesFor('', message)).toEqual([line])
})

it('corrects a name that is imported from another file', () => {
  expect(linesFor("import { objectKey } from '#kit/yaml.ts'", 'objectKey is not a function')).toEqual([RIGHT])
})

it.each([
  ['a name that nothing exports', '', 'objectKye is not defined'],
  ['a name of another lab', '', 'Informer is not defined'],
  ['a variable that is called', 'const parse = 1', 'parse is not a function'],
  ['a right import', RIGHT, 'objectKey is not a function'],
])('has no line for %s', (_, text, message) => {
  expect(linesFor(text, message)).toEqual([])
})
