import { expect, it } from 'vitest'
import { lessonRecordOf } from '#lessons/engine/record.ts'
import { mergeWork } from './incoming-work.ts'
import { run as migrate } from './migrate-work.ts'

const STEP_FILE = 'labs/03-scheduler/src/pair.ts'
const CHAPTER_FILE = 'labs/03-scheduler/src/small-scheduler.ts'
const part = (name: string, body = `throw new NotImplemented('3.1', '${name}')`) =>
  `export function ${name}() {\n  ${body}\n}\n`
const pair = (one?: string, two?: string) => `${part('one', one)}\n${part('two', two)}`
const around = {
  stubs: { [STEP_FILE]: pair(), [CHAPTER_FILE]: part('run') },
  chapters: [{ file: CHAPTER_FILE, startFile: '// start\n', lessonIds: ['a-1', 'a-2'], step: '3.13' }],
  migrate,
}

/** The text that the file has afterwards. Each side is a text, and the lesson or step that is passed there. */
async function merged(path: string, ...sides: (readonly [text: string, passed?: string])[]): Promise<string> {
  const [own, incoming] = sides.map(([text, id]) => ({
    texts: { [path]: text },
    records: id ? { [id]: lessonRecordOf({ passed: true }) } : undefined,
    passedSteps: id === '3.13' ? [id] : [],
  }))
  const { taken, refused, notes } = await mergeWork(own!, incoming!, around)
  expect(notes).toHaveLength(taken[path] === incoming!.texts[path] ? 0 : 1)
  return refused.includes(path) ? own!.texts[path]! : taken[path]!
}

it.each([pair(), `// An older stub.\n${pair()}`])('puts no stub over work', async (stub) => {
  expect(await merged(STEP_FILE, [pair('return 1')], [stub])).toBe(pair('return 1'))
})

it('keeps a function that the incoming file has not written', async () => {
  expect(await merged(STEP_FILE, [pair('return 1')], [pair(undefined, 'return 2')])).toBe(pair('return 1', 'return 2'))
})

it('keeps the own file if a syntax error prevents that merge', async () => {
  expect(await merged(STEP_FILE, [pair('return (')], [pair(undefined, 'return 2')])).toBe(pair('return ('))
})

it('takes the incoming version of what both have written', async () => {
  expect(await merged(STEP_FILE, [pair('return 1')], [pair('return 3')])).toBe(pair('return 3'))
  expect(await merged(STEP_FILE, ['// No function.'], [`${pair()}// A note.`])).toBe(`${pair()}// A note.`)
  expect(await merged('labs/shop.yaml', ['replicas: 1'], ['replicas: 3'])).toBe('replicas: 3')
})

it("takes a chapter's file unless it is the start file, or is not as far on", async () => {
  expect(await merged(CHAPTER_FILE, ['// own'], ['// start\n'])).toBe('// own')
  expect(await merged(CHAPTER_FILE, ['// own', 'a-2'], ['// other', 'a-1'])).toBe('// own')
  expect(await merged(CHAPTER_FILE, ['// own', 'a-1'], ['// other', 'a-2'])).toBe('// other')
  expect(await merged(CHAPTER_FILE, ['// own', 'a-2'], ['// a single file'])).toBe('// a single file')
})

it("counts a chapter's step as its last lesson", async () => {
  expect(await merged(CHAPTER_FILE, ['// own', '3.13'], ['// other', 'a-1'])).toBe('// own')
  expect(await merged(CHAPTER_FILE, ['// own', '3.13'], ['// other', 'a-2'])).toBe('// other')
  expect(await merged(CHAPTER_FILE, ['// own', 'a-1'], ['// other', '3.13'])).toBe('// other')
})
