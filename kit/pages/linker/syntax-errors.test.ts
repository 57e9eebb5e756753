import { expect, it } from 'vitest'
import { compileModule } from '#loading/compile-module.ts'
import { createLinker, ROOT } from './linker.ts'

const PATH = 'labs/03-scheduler/src/tolerations.ts'
const BEFORE = '/**\n * A comment\n * of some lines.\n */\nconst first = `a\ntext`\n'

it.each([
  ['typographic quotes', 'const effect = ‘NoSchedule’'],
  ['a name that is declared twice', 'const first = 2'],
])('names the file and the line of %s, which only the engine finds', async (_, line) => {
  const linker = createLinker(new Map([['package.json', '{"imports":{}}']]), {})
  linker.define(PATH, compileModule(`${BEFORE}${line}\nexport const last = 1\n`, PATH))
  const stack = await linker.load(PATH).catch((error: Error) => error.stack)
  expect(String(stack).match(/file:\S+/g)).toEqual([`file://${ROOT}/${PATH}:7:1`])
})
