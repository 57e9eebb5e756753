import { expect, it } from 'vitest'
import { compileModule } from '#loading/compile-module.ts'
import { compileOwnCode } from '#loading/compile-own-code.ts'
import { createLinker } from './linker.ts'

it('takes written files in the place of solutions, and solutions for those that are missing', async () => {
  const sum = "exports.says = [require('./name.ts').name, require('#lab/end.ts').end]"
  const texts = {
    'package.json': JSON.stringify({ imports: { '#lab/*': './solutions/1/*' } }),
    'solutions/1/name.ts': "exports.name = 'solution'",
    'solutions/1/end.ts': "exports.end = 'solution'",
    'solutions/1/sum.ts': "exports.says = 'nothing'",
  }
  const says = async (written: Record<string, string>) => {
    const linker = createLinker(new Map(Object.entries(texts)), { 'solutions/1': 'labs/1/src' })
    for (const [name, text] of Object.entries(written)) linker.define(`labs/1/src/${name}`, text)
    return linker.load('labs/1/src/sum.ts')
  }
  expect(await says({ 'sum.ts': sum })).toEqual({ says: ['solution', 'solution'] })
  expect(await says({ 'sum.ts': sum, 'name.ts': "exports.name = 'mine'", 'end.ts': "exports.end = 'mine'" })).toEqual({
    says: ['mine', 'mine'],
  })
})

it('says where a missing helper file belongs, and how to bring it into the page', async () => {
  const linker = createLinker(new Map([['package.json', '{"imports": {}}']]), {})
  linker.define('labs/1/src/sum.ts', "require('./util.ts')")
  await expect(linker.load('labs/1/src/sum.ts')).rejects.toThrow('labs/1/src/util.ts. If it is a helper file, open')
})

it('compiles a file only when it is needed, and only once', async () => {
  const linker = createLinker(new Map([['package.json', '{"imports": {}}']]), {})
  const compiled: string[] = []
  for (const name of ['sum', 'other']) {
    linker.define(`labs/1/src/${name}.ts`, () => `exports.count = ${compiled.push(name)}`)
  }
  expect(await linker.load('labs/1/src/sum.ts')).toEqual({ count: 1 })
  expect(linker.read('labs/1/src/sum.ts')).toBe('exports.count = 1')
  expect(compiled).toEqual(['sum'])
})

it('runs a large package only when one of its exports is used', async () => {
  const source = "import { load } from 'js-yaml'\nexport const parse = () => load()"
  const texts = {
    'package.json': '{"imports": {}}',
    'js-yaml': "throw new Error('The package runs.')",
    'kit/yaml.ts': compileModule(source, 'kit/yaml.ts'),
  }
  const { parse } = (await createLinker(new Map(Object.entries(texts)), {}).load('kit/yaml.ts')) as { parse(): void }
  expect(parse).toThrow('The package runs.')
})

it('waits for a file that has an await outside of its functions, also in a cycle and for a dynamic import', async () => {
  const own = "import { one } from './one.ts'\nexport const two = one + (await Promise.resolve(1))"
  const texts = {
    'package.json': '{"imports": {}}',
    'kit/main.ts': compileModule("export const load = () => import('./sum.ts')", 'main.ts'),
    'kit/sum.ts': compileModule(
      "export * from './cycle.ts'\nimport { two } from './two.ts'\nexport const three = two + 1",
      'sum.ts',
    ),
    'kit/cycle.ts': compileModule("import { three } from './sum.ts'\nexport const four = () => three + 1", 'cycle.ts'),
    'kit/two.ts': compileOwnCode(own, 'two.ts'),
    'kit/one.ts': compileOwnCode('export let one = 0\nfor await (const each of [1]) one = each', 'one.ts'),
  }
  const linker = createLinker(new Map(Object.entries(texts)), {})
  const { load } = (await linker.load('kit/main.ts')) as { load(): Promise<{ four(): number }> }
  expect((await load()).four()).toBe(4)
})
