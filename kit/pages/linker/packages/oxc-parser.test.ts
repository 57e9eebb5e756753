import { type ParseResult, parseSync } from 'oxc-parser'
import { expect, it } from 'vitest'
import { readReleasedStubs } from '#course/migrate/released-stubs.ts'
import { bindingsIn } from '#course/stubs/import-text.ts'
import { parseSync as parseInPage } from './oxc-parser.ts'

const UNUSUAL = `import a, * as b from "./ä.ts"; // 😀
import { type C, d as e } from './c.ts'
import './effect.ts'
export * from './f.ts'
export * as g from './g.ts'
export { h as i, type J } from './h.ts'
export const { k, l: [m, , ...n], o = 1 } = await import('./k.ts')
export default class { static #p = 1; get q() { return 1 } }
`

/** All that migrating work reads. */
function summaryOf({ program, comments, module, errors }: ParseResult) {
  const span = ({ start, end }: { start: number; end: number }) => [start, end]
  return {
    errors: errors.length,
    statements: program.body.map((node) => [node.type, span(node)]),
    comments: comments.map((each) => [each.value, span(each)]),
    imports: module.staticImports.map((each) => [span(each), span(each.moduleRequest), bindingsIn(each)]),
    exports: module.staticExports
      .flatMap(({ entries }) => entries)
      .map(({ exportName, isType }) => `${exportName.kind === 'Default' ? 'default' : exportName.name} ${isType}`)
      .sort(),
    dynamicImports: module.dynamicImports.map((each) => span(each.moduleRequest)),
  }
}

it('reads a file as oxc does', () => {
  const stubs = ['01-etcd-raft', '03-scheduler'].flatMap((lab) => [...readReleasedStubs(lab, '7865fecc').values()])
  expect(stubs.length).toBeGreaterThan(20)
  for (const source of [UNUSUAL, ...stubs]) {
    const inPage = parseInPage('file.ts', source) as unknown as ParseResult
    expect(summaryOf(inPage)).toEqual(summaryOf(parseSync('file.ts', source, { sourceType: 'module' })))
  }
})

it('reports a syntax error', () => {
  expect(parseInPage('file.ts', 'export function (').errors).toHaveLength(1)
})
