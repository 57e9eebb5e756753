import { expect, it } from 'vitest'
import { compileOwnCode } from '#loading/compile-own-code.ts'
import { createLinker, ROOT } from './linker.ts'

const PATH = 'labs/03-scheduler/src/tolerations.ts'
const BEFORE = '/**\n * A comment\n * of some lines.\n */\nconst first = `a\ntext`\n'

it('names the file and the line of a name that is declared twice, which only the engine finds', async () => {
  const linker = createLinker(new Map([['package.json', '{"imports":{}}']]), {})
  linker.define(PATH, compileOwnCode(`${BEFORE}const first = 2\nexport const last = 1\n`, PATH))
  const stack = await linker.load(PATH).catch((error: Error) => error.stack)
  expect(String(stack).match(/file:\S+/g)).toEqual([`file://${ROOT}/${PATH}:7:1`])
})
