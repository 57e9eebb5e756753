/**
 * An update of small clones: what git has afterwards, and what lies in the folder.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { Repository } from './repository.ts'
import { update } from './update.ts'

const SRC = 'labs/03-scheduler/src'
const GIVEN = 'labs/03-scheduler/given'
const ENTRY = 'export interface Entry {\n  readonly tries: number\n}\n'
const stub = (types: string) => `import type { Entry } from '${types}'

export function take(entry: Entry): number {
  throw new NotImplemented('3.1', 'take', 'Take', '${SRC}/queue.ts')
}
`
const OLD = {
  '.gitignore': '.lab/\n',
  'README.md': 'Read me.\n\nSix labs.\n\nHave fun.\n',
  'kit/clock.ts': 'export const now = 1\n',
  [`${SRC}/queue.ts`]: stub('./entry.ts'),
  [`${SRC}/entry.ts`]: ENTRY,
}
const NEW = {
  '.gitignore': '.lab/\n',
  'README.md': 'Read me first.\n\nSix labs.\n\nHave fun.\n',
  'package.json': '{ "imports": {} }\n',
  'kit/clock.ts': 'export const now = 2\n',
  [`${SRC}/queue.ts`]: stub('#scheduler/given/entry.ts'),
  [`${GIVEN}/entry.ts`]: ENTRY,
}
const written = (text: string) => text.replace(/throw .*/, 'return entry.tries')

for (const role of ['AUTHOR', 'COMMITTER']) {
  vi.stubEnv(`GIT_${role}_NAME`, 'Ada')
  vi.stubEnv(`GIT_${role}_EMAIL`, 'ada@example.org')
}
vi.stubEnv('GIT_CONFIG_GLOBAL', join(tmpdir(), 'no-such-file'))

let template: string
let folder: string
let clone: string
let target: string

beforeAll(() => {
  template = mkdtempSync(join(tmpdir(), 'update-template-'))
  const kit = join(template, 'kit')
  git(template, 'init', '--quiet', '--initial-branch=main', kit)
  commit(kit, OLD, 'Old')
  git(template, 'clone', '--quiet', kit, 'clone')
  for (const path of Object.keys(OLD)) rmSync(join(kit, path))
  target = commit(kit, NEW, 'New')
  git(join(template, 'clone'), 'fetch', '--quiet')
})

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'update-'))
  cpSync(template, folder, { recursive: true })
  clone = join(folder, 'clone')
})

afterEach(() => rmSync(folder, { recursive: true, force: true }))
afterAll(() => rmSync(template, { recursive: true, force: true }))

function git(cwd: string, ...args: string[]): string {
  return execFileSync('git', args, { cwd, encoding: 'utf8' }).trimEnd()
}

function write(root: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
}

function commit(root: string, files: Readonly<Record<string, string>>, message: string): string {
  write(root, files)
  git(root, 'add', '--all')
  git(root, 'commit', '--quiet', '--message', message)
  return git(root, 'rev-parse', 'HEAD')
}

function run(): string[] {
  const lines: string[] = []
  update(clone, target, (line) => lines.push(...line.split('\n')), join(folder, 'kit'))
  return lines
}

const read = (path: string) => readFileSync(join(clone, path), 'utf8')
const status = () => git(clone, 'status', '--porcelain', '--untracked-files=all').split('\n').filter(Boolean)
const copyIn = (lines: readonly string[]) =>
  /is in (.*)\/$/.exec(lines.find((line) => line.startsWith('A copy')) ?? '')![1]!

describe('an update', () => {
  it('without any work is the new version', () => {
    expect(run()).toEqual(['You have the new version. If you work on the labs, continue with: npm run lab'])
    expect([git(clone, 'rev-parse', 'HEAD'), status()]).toEqual([target, []])
    expect(existsSync(join(clone, SRC, 'entry.ts'))).toBe(false)
  })

  it("lists the lines of the learner's that it changes, and none of the stub's", () => {
    write(clone, {
      [`${SRC}/queue.ts`]: written(stub('./entry.ts')).replaceAll("'", '"'),
      [`${SRC}/util.ts`]: "// Mine.\nexport type { Entry } from './entry'\n",
    })
    expect(run().slice(-5, -1)).toEqual([
      'The update has changed these lines of yours:',
      `  ${SRC}/util.ts`,
      "    was line 2: export type { Entry } from './entry'",
      "    now line 2: export type { Entry } from '#scheduler/given/entry.ts'",
    ])
  })

  it('keeps the import of a helper that the learner has put beside the given code', () => {
    const util = "export type { Entry } from '../given/my-types'\n"
    write(clone, {
      [`${SRC}/queue.ts`]: written(stub('./entry.ts')),
      [`${SRC}/../given/my-types.ts`]: 'export type Entry = string\n',
      [`${SRC}/util.ts`]: util,
      [`${SRC}/other.ts`]: "export type { Entry } from './entry'\n",
    })
    run()
    expect(readFileSync(join(clone, SRC, 'util.ts'), 'utf8')).toBe(util)
    expect(readFileSync(join(clone, SRC, 'other.ts'), 'utf8')).toContain('#scheduler/given/entry.ts')
  })

  it('leaves uncommitted work uncommitted', () => {
    write(clone, { [`${SRC}/queue.ts`]: written(stub('./entry.ts')), 'notes/today.md': 'Mine.\n' })
    const lines = run()
    expect(git(clone, 'rev-parse', 'HEAD')).toBe(target)
    expect(status()).toEqual([` M ${SRC}/queue.ts`, '?? notes/today.md'])
    expect(read(`${SRC}/queue.ts`)).toBe(written(stub('#scheduler/given/entry.ts')))
    expect(read(`${copyIn(lines)}/${SRC}/queue.ts`)).toBe(written(stub('./entry.ts')))
    expect(read('notes/today.md')).toBe('Mine.\n')
  })

  it("merges committed work with the new version, and keeps the learner's commits", () => {
    const mine = commit(clone, { [`${SRC}/queue.ts`]: written(stub('./entry.ts')) }, 'Lab 3')
    write(clone, { [`${SRC}/more.ts`]: 'export const more = 1\n' })
    run()
    expect(git(clone, 'rev-parse', 'HEAD^1', 'HEAD^2').split('\n')).toEqual([mine, target])
    expect(status()).toEqual([`?? ${SRC}/more.ts`])
    expect(git(clone, 'show', `HEAD:${SRC}/queue.ts`)).toContain('return entry.tries')
  })

  it('works in a repository that a course platform made from a template', () => {
    git(clone, 'checkout', '--quiet', '--orphan', 'own')
    const first = commit(clone, {}, 'Initial commit')
    write(clone, { [`${SRC}/queue.ts`]: written(stub('./entry.ts')) })
    run()
    expect(git(clone, 'rev-parse', 'HEAD^1', 'HEAD^2').split('\n')).toEqual([first, target])
    expect(status()).toEqual([` M ${SRC}/queue.ts`])
    expect(read(`${SRC}/queue.ts`)).toBe(written(stub('#scheduler/given/entry.ts')))
  })

  it('saves staged changes in the copy', () => {
    write(clone, { 'kit/clock.ts': 'export const now = 10\n' })
    git(clone, 'add', '--all')
    write(clone, { 'kit/clock.ts': 'export const now = 11\n' })
    expect(read(`${copyIn(run())}/staged/kit/clock.ts`)).toBe('export const now = 10\n')
  })

  it('saves a changed given file beside the new one, and reports it', () => {
    const changed = ENTRY.replace('tries', 'attempts')
    write(clone, { [`${SRC}/entry.ts`]: changed })
    expect(run()).toContainEqual(expect.stringContaining(`yours is kept as ${GIVEN}/entry.ts.mine`))
    expect([read(`${GIVEN}/entry.ts`), read(`${GIVEN}/entry.ts.mine`)]).toEqual([ENTRY, changed])
  })

  it('merges other files if possible; otherwise it saves and reports them', () => {
    write(clone, { 'README.md': `${OLD['README.md']}Mine.\n`, 'kit/clock.ts': 'export const now = 3\n' })
    const lines = run()
    expect(read('README.md')).toBe('Read me first.\n\nSix labs.\n\nHave fun.\nMine.\n')
    expect([read('kit/clock.ts'), read('kit/clock.ts.mine')]).toEqual([NEW['kit/clock.ts'], 'export const now = 3\n'])
    expect(lines).toContain('  kit/clock.ts has changed in the new version, too: yours is kept as kit/clock.ts.mine')
    expect(lines).toContainEqual(expect.stringContaining('None of your changes in a .mine file applies'))
  })

  it('changes nothing the second time', () => {
    write(clone, { [`${SRC}/queue.ts`]: written(stub('./entry.ts')) })
    run()
    const before = [git(clone, 'rev-parse', 'HEAD'), ...status(), read(`${SRC}/queue.ts`)]
    expect(run()).toEqual(['You have the newest version.'])
    expect([git(clone, 'rev-parse', 'HEAD'), ...status(), read(`${SRC}/queue.ts`)]).toEqual(before)
  })

  it('refuses to start during an unfinished merge', () => {
    commit(clone, { 'kit/clock.ts': 'export const now = 4\n' }, 'Mine')
    expect(() => git(clone, 'merge', '--quiet', 'origin/main')).toThrow()
    const before = status()
    expect(run).toThrow('git merge --abort')
    expect(status()).toEqual(before)
  })

  it.each(['read-tree', 'update-ref'])('that was interrupted before %s is finished by the next', (command) => {
    write(clone, { [`${SRC}/queue.ts`]: written(stub('./entry.ts')) })
    const original = Repository.prototype.run
    const spy = vi.spyOn(Repository.prototype, 'run').mockImplementation(function (this: Repository, args, options) {
      const planned = existsSync(join(clone, '.lab/update/plan.json'))
      if (planned && args[0] === command && !options?.index?.endsWith('working-files')) throw new Error('interrupted')
      return original.call(this, args, options)
    })
    expect(run).toThrow('interrupted')
    spy.mockRestore()

    expect(run()).toEqual(['Finished the update that had been interrupted.', 'You have the newest version.'])
    expect([git(clone, 'rev-parse', 'HEAD'), status()]).toEqual([target, [` M ${SRC}/queue.ts`]])
    expect(read(`${SRC}/queue.ts`)).toBe(written(stub('#scheduler/given/entry.ts')))
  })
})
