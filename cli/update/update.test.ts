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
import { commandLine } from '#kit/system/processes.ts'
import { findBase } from './find-base.ts'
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

function take(version: string): string[] {
  const lines: string[] = []
  update(clone, version, (line) => lines.push(...line.split('\n')), join(folder, 'kit'))
  return lines
}

const run = () => take(target)

/** Adds a commit to the kit, which the clone has fetched. */
function publish(files: Readonly<Record<string, string>>): string {
  const version = commit(join(folder, 'kit'), files, 'Newer')
  git(clone, 'fetch', '--quiet', join(folder, 'kit'))
  return version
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

  it("keeps the letters of a file that is not UTF-8, in the learner's code and in a merged page", () => {
    const comment = Buffer.from('// Größe\n', 'latin1')
    writeFileSync(join(clone, SRC, 'queue.ts'), Buffer.concat([Buffer.from(written(stub('./entry.ts'))), comment]))
    writeFileSync(join(clone, 'README.md'), Buffer.concat([Buffer.from(OLD['README.md']), comment]))
    run()
    expect(read(`${SRC}/queue.ts`)).toContain('#scheduler/given/entry.ts')
    expect(read('README.md')).toContain('Read me first.')
    for (const path of [`${SRC}/queue.ts`, 'README.md'])
      expect(readFileSync(join(clone, path)).includes(comment)).toBe(true)
  })

  it('migrates a file in UTF-16', () => {
    writeFileSync(join(clone, SRC, 'queue.ts'), `\ufeff${written(stub('./entry.ts'))}`, 'utf16le')
    run()
    expect(read(`${SRC}/queue.ts`)).toBe(written(stub('#scheduler/given/entry.ts')))
  })

  it.runIf(process.platform === 'linux')('keeps a file name that is not UTF-8', () => {
    const path = Buffer.concat([Buffer.from(clone), Buffer.from('/Größe.txt', 'latin1')])
    writeFileSync(path, 'Mine.\n')
    commit(clone, {}, 'Notes')
    run()
    expect([readFileSync(path, 'utf8'), status()]).toEqual(['Mine.\n', []])
  })

  it('keeps an ignored file that has the name of a new one', () => {
    write(clone, { '.git/info/exclude': 'entry.ts\n', [`${GIVEN}/entry.ts`]: '// Mine.\n' })
    run()
    expect([read(`${GIVEN}/entry.ts`), read(`${GIVEN}/entry.ts.mine`)]).toEqual([ENTRY, '// Mine.\n'])
  })

  it("keeps the learner's packages, and takes the new lock", () => {
    const manifest = (version: string, devDependencies: object) => JSON.stringify({ version, devDependencies }, null, 2)
    take(publish({ 'package.json': manifest('1', { oxc: '1', vite: '1' }), 'package-lock.json': 'first' }))
    write(clone, { 'package.json': manifest('1', { oxc: '1', prettier: '3', vite: '5' }), 'package-lock.json': 'mine' })
    const lines = take(
      publish({ 'package.json': manifest('2', { oxc: '2', vite: '2' }), 'package-lock.json': 'second' }),
    )
    expect(JSON.parse(read('package.json'))).toEqual({
      version: '2',
      devDependencies: { oxc: '2', prettier: '3', vite: '2' },
    })
    expect([read('package-lock.json'), status()]).toEqual(['second', [' M package.json']])
    expect(lines).toContain(`  package.json has the new version's devDependencies.vite (yours was "5")`)
  })

  it('leaves the files of a lab that has left the course under their names', () => {
    write(clone, { [`${SRC}/queue.ts`]: written(stub('./entry.ts')) })
    rmSync(join(folder, 'kit', 'labs/03-scheduler'), { recursive: true })
    expect(take(publish({ 'labs/04-controllers/README.md': '' }))).toContainEqual(
      expect.stringContaining('no longer part of the course'),
    )
    expect([read(`${SRC}/queue.ts`), read(`${SRC}/entry.ts`)]).toEqual([written(stub('./entry.ts')), ENTRY])
  })

  it.each([true, false])('names a changed step once, and only if the learner has work in it: %s', (hasWork) => {
    const step = {
      id: '3.1',
      title: 'Queue',
      points: 1,
      files: ['queue.ts'],
      tests: [],
      changed: { '2.0.0': 'Count.' },
    }
    const yaml = JSON.stringify({ number: 3, title: 'Scheduler', steps: [step] })
    if (hasWork) write(clone, { [`${SRC}/queue.ts`]: written(stub('./entry.ts')) })
    const sentence = '  Step 3.1 has changed in version 2.0.0. Count.'
    expect(take(publish({ 'labs/03-scheduler/lab.yaml': yaml })).includes(sentence)).toBe(hasWork)
    expect(take(publish({ 'news.md': '' }))).not.toContain(sentence)
  })

  it('finds the commit from which a repository without history was copied', () => {
    const monday = publish({ 'kit/clock.ts': 'export const now = 3\n' })
    const tuesday = publish({ 'kit/clock.ts': NEW['kit/clock.ts'], 'news.md': '' })
    git(clone, 'checkout', '--quiet', '--orphan', 'own', monday)
    commit(clone, {}, 'Initial commit')
    expect(findBase(new Repository(clone), 'HEAD', tuesday)).toBe(monday)
  })

  it('is refused while a cluster runs', () => {
    write(clone, { [`.cluster/demo/.running-${process.ppid}`]: commandLine(process.ppid) })
    expect(run).toThrow('npm run cluster -- down --name demo')
    expect(read('kit/clock.ts')).toBe(OLD['kit/clock.ts'])
  })

  it('changes nothing the second time', () => {
    write(clone, { [`${SRC}/queue.ts`]: written(stub('./entry.ts')) })
    run()
    const before = [git(clone, 'rev-parse', 'HEAD'), ...status(), read(`${SRC}/queue.ts`)]
    expect(run()).toEqual(['You already have the version that was fetched.'])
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

    expect(run()).toEqual([
      'Finished the update that had been interrupted.',
      'You already have the version that was fetched.',
    ])
    expect([git(clone, 'rev-parse', 'HEAD'), status()]).toEqual([target, [` M ${SRC}/queue.ts`]])
    expect(read(`${SRC}/queue.ts`)).toBe(written(stub('#scheduler/given/entry.ts')))
  })
})
