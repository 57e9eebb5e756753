import { expect, it } from 'vitest'
import { findPlaces } from './test-place.ts'

const files = new Map([
  ['step.test.ts', "import { stages } from './small/stages.ts'\n\nit('is written here')\n"],
  ['small/stages.ts', "import {\n  scenes,\n} from './scenes.ts'\n"],
  [
    'small/scenes.ts',
    `import { stages } from './stages.ts'\ntitle: 'it rests at last'\ntitle: 'it rests'\n"a pod's end"`,
  ],
  ['other/scenes.ts', "title: 'belongs to another step'"],
])
const read = (path: string) => files.get(path)

it.each([
  ['is written here', 'step.test.ts', 3],
  ['Stage 1 of 2, rest: it rests', 'small/scenes.ts', 3],
  ["Stage 2 of 2, ends: a pod's end", 'small/scenes.ts', 4],
  ['Stage 2 of 2, ends: belongs to another step', 'step.test.ts', 1],
])('finds "%s" in %s, line %i', (title, file, line) => {
  expect(findPlaces('step.test.ts', read)(title)).toEqual({ file, line, column: 1 })
})

it('names the first line of a test file that is not on the disk', () => {
  expect(findPlaces('hidden.test.ts', read)('a test')).toEqual({ file: 'hidden.test.ts', line: 1, column: 1 })
})
