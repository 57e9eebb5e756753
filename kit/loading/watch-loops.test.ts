import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { compileOwnCode } from './compile-own-code.ts'
import type { LoopPlace } from './loop-limit.ts'
import { withWatchedLoops } from './watch-loops.ts'

/** Runs the body of a function, and returns its result with the line of each turn of a loop. */
function run(body: string) {
  const turns: string[] = []
  const startLoop = (place: LoopPlace) => () => turns.push(`${place.symbol}:${place.line}`)
  const code = withWatchedLoops('a.ts', `function f() { let n = 0\n${body}\nreturn n }`)
  return { result: new Function('globalThis', `${code}; return f()`)({ startLoop }), turns }
}

it.each([
  ['while (n < 2) { n++ }', 2, ['f:2', 'f:2']],
  ['while (n < 2) n++', 2, ['f:2', 'f:2']],
  ['while (n++ < 1);', 2, ['f:2']],
  ['do n++; while (n < 2)', 2, ['f:2', 'f:2']],
  ['do /* a */ { n++ } while (n < 1)', 1, ['f:2']],
  ['for (const a of [1]) n++;for (const b of [1]) n++', 2, ['f:2', 'f:2']],
  ['if (n) for (;;) n++; else n = 7', 7, []],
  ['for (const a of [1]) // why\n for (const b of [5]) n += b // sum', 5, ['f:2', 'f:3']],
  ['outer: for (const a of [1, 2])\n for (;;) { n++; continue outer }', 2, ['f:2', 'f:3', 'f:2', 'f:3']],
])('counts the turns of %j, and keeps its meaning', (body, result, turns) => {
  expect(run(body)).toEqual({ result, turns })
})

it.each([
  ['while (true) await a()', true],
  ['for await (const a of b) {}', true],
  ['while (true) yield 1', true],
  ['while (true) a()', false],
])('tells whether %j waits', (loop, waits) => {
  expect(withWatchedLoops('a.ts', `async function* f() { ${loop} }`)).toContain(`"symbol":"f"}, ${waits})`)
})

it.each([
  ['class Queue { pop() { LOOP } }', 'Queue.pop'],
  ['class Queue { #wake() { const inner = () => { LOOP } } }', 'Queue.#wake'],
  ['export const ports = { filter(pod) { LOOP } }', 'ports.filter'],
  ['const twice = (a) => { LOOP }', 'twice'],
  ['function f() { const b = a.map(function g() { LOOP }) }', 'f'],
])('names the function in %j as a part is named', (text, symbol) => {
  expect(withWatchedLoops('a.ts', text.replace('LOOP', 'for (;;);'))).toContain(`"symbol":"${symbol}"`)
})

it('leaves a file with a syntax error alone', () => {
  expect(withWatchedLoops('a.ts', 'while (true { a')).toBe('while (true { a')
})

it('keeps the syntax and the lines of the solutions of lab 3', () => {
  const folder = join(repositoryRoot, 'solutions/03-scheduler')
  const paths = listFolder(folder, { recursive: true }).filter((path) => path.endsWith('.ts'))
  expect(paths.length).toBeGreaterThan(10)
  for (const path of paths) {
    const text = readFileSync(join(folder, path), 'utf8')
    const watched = withWatchedLoops(path, text)
    expect(watched.split('\n').length, path).toBe(text.split('\n').length)
    expect(() => compileOwnCode(watched, path)).not.toThrow()
  }
})
