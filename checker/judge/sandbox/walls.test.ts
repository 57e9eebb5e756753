/** The walls between a submission and the grader, each with what would get through without it. docs/security.md lists them. */
import { existsSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { describeWith } from '#testing/tools.ts'
import { writeFiles } from '#tests/testing/small-repository.ts'
import { Peer } from '../rpc/peer.ts'
import { plainSource } from '../rpc/plain-source.ts'
import { PROGRAM } from '../rpc/program-name.ts'
import { explain, startNamespace } from './namespace.ts'
import { startProcess } from './process.ts'
import { readAnswer } from './read-answer.ts'

let place: string
beforeAll(() => {
  place = mkdtempSync(join(tmpdir(), 'walls-'))
  symlinkSync(join(repositoryRoot, 'node_modules'), join(place, 'node_modules'), 'dir')
})
afterAll(() => rmSync(place, { recursive: true, force: true }))

/** Runs a program that leaves its answer in `answer`. */
function answerOf(name: string, program: string, start: typeof startNamespace, files = {}): Promise<string> {
  const send = `import { writeFileSync } from 'node:fs'\nwriteFileSync(process.argv[2] + '/to-judge', JSON.stringify(answer))`
  const folder = writeFiles(join(place, name, 'bundler'), {
    ...files,
    [PROGRAM]: `${program}\n${send}\nprocess.exit(0)`,
  })
  const packages = join(repositoryRoot, 'node_modules')
  return readAnswer(start, { program: folder, packages, owner: name }, 1_000_000)
}

describe('the text of a submission', () => {
  it.each([
    "await import('../../' + name + '.json')",
    'await import(`./'.concat('$', '{name}.ts`)'),
    "require('./' + name)",
    'export const load = () => import(name)',
  ])('cannot import what it does not spell out: %s', (line) => {
    expect(plainSource('queue.ts', `const name = 'x'\n${line}`)).toContain('queue.ts:2: the name of an imported module')
  })

  it('cannot make the bundler read a source map', () => {
    const text = 'export const sourceMappingURL = 1\n//# sourceMappingURL=../../other.json\n'
    expect(plainSource('queue.ts', text)).toMatch(
      /^export const sourceMappingURL = 1\n\/\/# {17}=\.\.\/\.\.\/other\.json\n$/,
    )
  })

  it('may do everything else', () => {
    const text = "import { a } from './a.ts'\nconst b = await import('./b.ts')\nrequire(a > b, 'a is larger')\n"
    expect(plainSource('queue.ts', text)).toBe(text)
  })
})

describe('a plain process', () => {
  it('writes nothing outside its pipes, also if its folder is behind a link', async () => {
    const outside = join(place, 'notes.txt')
    const program = `import { writeFileSync } from 'node:fs'
let answer = 'written'
try { writeFileSync(${JSON.stringify(outside)}, '') } catch (error) { answer = error.code }
writeFileSync(process.argv[2] + '/to-judge', answer)`
    writeFiles(join(place, 'real', 'program'), { [PROGRAM]: program })
    symlinkSync(join(place, 'real'), join(place, 'link'))
    const where = { program: join(place, 'link', 'program'), owner: 'link' }
    expect(await readAnswer(startProcess, where, 1_000)).toBe('ERR_ACCESS_DENIED')
    expect(existsSync(outside)).toBe(false)
  })
})

describeWith(['bwrap'], 'in Linux namespaces', () => {
  const secrets = {
    'result.json': '{"neighbour": "has 10 points"}',
    'secret.map':
      '{"version": 3, "sources": ["a"], "sourcesContent": ["hidden test"], "names": [], "mappings": "AAAA"}',
  }
  it.each([
    ['imports', "export const load = (name: string) => import('../../others/' + name + '.json')", 'has 10 points'],
    ['source maps', 'export const a = 1\n//# sourceMappingURL=../../others/secret.map', 'hidden test'],
  ])('even a bundler without checks reads nothing of others: %s', async (title, own, secret) => {
    writeFiles(join(place, 'others'), secrets)
    const bundler = `import { build } from 'esbuild'
const { outputFiles } = await build({
  entryPoints: [import.meta.dirname + '/own.ts'], bundle: true, write: false, outdir: '/', sourcemap: 'external', logLevel: 'silent',
})
const answer = outputFiles.map((file) => file.text).join()`
    const read = (start: typeof startNamespace) => answerOf(`${title}-${start.name}`, bundler, start, { 'own.ts': own })
    // It does read them where it can.
    expect(await read(startProcess)).toContain(secret)
    expect(await read(startNamespace).catch(String)).not.toContain(secret)
  })

  it.each([true, false])('a submission fills no memory with files (bubblewrap knows --size: %s)', async (canSize) => {
    const writer = `import fs from 'node:fs'
let answer = 0
for (const folder of ['/', '/dev', '/dev/shm', '/tmp', '/program', '/pipes', '/node_modules']) {
  try {
    for (let n = 0; n < 4; n++) answer += fs.writeSync(fs.openSync(folder + '/' + n, 'w'), Buffer.alloc(8_000_000))
  } catch {}
}`
    const written = await answerOf(`writer-${canSize}`, writer, (where) => startNamespace(where, canSize))
    if (canSize) expect(Number(written)).toBeLessThanOrEqual(16 * 2 ** 20)
    else expect(written).toBe('0')
  })
})

describe('without a sandbox, the reason', () => {
  const denied = { status: 1, stderr: 'bwrap: setting up uid map: Permission denied\n' }

  it.each([
    [
      'bubblewrap is missing',
      { status: null, error: Object.assign(new Error(), { code: 'ENOENT' }) },
      false,
      'is not installed',
    ],
    ['AppArmor forbids namespaces', denied, true, 'AppArmor does not let it'],
    [
      'something else is wrong',
      denied,
      false,
      'cannot create a sandbox here (bwrap: setting up uid map: Permission denied)',
    ],
  ])('is named: %s', (_, attempt, isRestricted, reason) => {
    expect(explain(attempt, isRestricted)).toContain(reason)
  })
})

describe('the judge', () => {
  const judgeWith = (lines: string[]) => {
    const pipe = { send() {}, receive: () => lines.shift(), close() {} }
    const inner = { ask: () => judge.call(0, 'inner', []) }
    const judge = new Peer(pipe, inner.ask, { allows: () => true, settle() {}, ended: () => new Error('ended') })
    return judge
  }

  it('keeps no answer that it has not asked for', () => {
    expect(judgeWith(['7 unasked', '1 asked']).call(0, 'load', [])).toBe('asked')
    // Both sides have called at the same moment, and the outer answer comes first. It may come once, and not be too large.
    const call = JSON.stringify({ id: 1, on: 0, method: '', args: [] })
    expect(judgeWith([call, '1 outer', '1 again', '2 inner']).call(0, 'load', [])).toBe('outer')
    const large = `1 ${'x'.repeat(17 * 2 ** 20)}`
    expect(() => judgeWith([call, large, '2 inner']).call(0, 'load', [])).toThrow()
  })
})
