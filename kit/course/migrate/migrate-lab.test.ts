/** A learner's files in a style of their own, and what becomes of them in a new version. */
import { describe, expect, it } from 'vitest'
import type { Exports } from './homes.ts'
import { type MigratedLab, migrateLab } from './migrate-lab.ts'

/** A stub as `npm run stubs` writes it: one part to write, one function that is given. */
const stub = (types: string, { doc = 'Takes the next one.', parameters = 'now: number', wait = '5' } = {}) => `/**
 * The queue.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Entry } from '${types}'

/**
 * ${doc}
 *
 * @lab 3.1 Take
 */
export function take(${parameters}): Entry {
  throw new NotImplemented('3.1', 'take', 'Take', 'labs/03-scheduler/src/queue.ts')
}

/** How long to wait, in seconds. */
export function waitOf(entry: Entry): number {
  return entry.tries * ${wait}
}
`
const ENTRY = `/** An entry. */
export interface Entry {
  readonly tries: number
}

export function entryOf(tries: number): Entry {
  return { tries }
}
`
const RELEASED = { 'queue.ts': stub('./entry.ts'), 'entry.ts': ENTRY }
const STUBS = { 'queue.ts': stub('#scheduler/given/entry.ts') }
const EXPORTS: Exports = new Map([
  ['#apiserver/given/walk.ts', [{ name: 'keyOf', isType: false }]],
  ['#kit/contracts/not-implemented.ts', [{ name: 'NotImplemented', isType: false }]],
  [
    '#scheduler/given/entry.ts',
    [
      { name: 'Entry', isType: true },
      { name: 'entryOf', isType: false },
    ],
  ],
])

function migrate(mine: Record<string, string>, stubs: Record<string, string> = STUBS): MigratedLab {
  const files = (texts: Record<string, string>) => new Map(Object.entries(texts))
  return migrateLab({
    lab: '03-scheduler',
    mine: files({ ...RELEASED, ...mine }),
    released: files(RELEASED),
    stubs: files(stubs),
    exports: EXPORTS,
  })
}

const queueOf = (lab: MigratedLab) => lab.files.get('queue.ts')!
const notesOf = (lab: MigratedLab) => lab.notes.map(({ path, text }) => `${path} ${text}`)

/** The released stub after the learner's formatter and two evenings of work. */
const WRITTEN = `/**
 * The queue.
 */
import type { Entry } from "./entry.ts";
import { entryOf } from "./entry.ts";
import { readFileSync } from "node:fs";

const seen: Entry[] = []; // all of them

/**
 * Takes the next one.
 *
 * @lab 3.1 Take
 */
export function take(time: number): Entry {
    // why does this work?
    return remember(entryOf(time));
}

function remember(entry: Entry) {
    seen.push(entry);
    return entry;
}

/** How long to wait, in seconds. */
export function waitOf(entry: Entry): number {
    return entry.tries * 5;
}
`

describe('a lab without edits', () => {
  it('is the new version', () => {
    const lab = migrate({})
    expect(Object.fromEntries(lab.files)).toEqual(STUBS)
    expect([lab.notes, lab.changedGiven.size]).toEqual([[], 0])
  })

  it('is the new version, also with other line endings', () => {
    const windows = Object.entries(RELEASED).map(([path, text]) => [path, text.replaceAll('\n', '\r\n')])
    expect(Object.fromEntries(migrate(Object.fromEntries(windows)).files)).toEqual(STUBS)
  })
})

describe('the code of a learner', () => {
  it('stays the same, and its imports follow moved files', () => {
    const lab = migrate({ 'queue.ts': WRITTEN })
    expect(queueOf(lab)).toBe(WRITTEN.replaceAll('./entry.ts', '#scheduler/given/entry.ts'))
    expect(lab.notes).toEqual([])
  })

  it('keeps its line endings', () => {
    const windows = WRITTEN.replaceAll('\n', '\r\n')
    expect(queueOf(migrate({ 'queue.ts': windows }))).toBe(
      windows.replaceAll('./entry.ts', '#scheduler/given/entry.ts'),
    )
  })

  it('gets new comments and given functions if the learner has not changed them', () => {
    const now = stub('#scheduler/given/entry.ts', { doc: 'Takes the oldest one.', wait: '7' })
    const lab = migrate({ 'queue.ts': WRITTEN }, { 'queue.ts': now })
    expect(queueOf(lab)).toContain('* Takes the oldest one.')
    expect(queueOf(lab)).toContain('return entry.tries * 7')
    expect(queueOf(lab)).toContain('// why does this work?\n    return remember(entryOf(time));')
    expect(lab.notes).toEqual([])
  })

  it('is used if both sides have changed, and a comment says so', () => {
    const now = stub('#scheduler/given/entry.ts', { parameters: 'now: number, limit: number', wait: '7' })
    const lab = migrate({ 'queue.ts': WRITTEN.replace('* 5', '* 60') }, { 'queue.ts': now })
    expect(queueOf(lab)).toContain('take(time: number)')
    expect(queueOf(lab)).toContain('* 60')
    expect(notesOf(lab)).toEqual([
      'queue.ts take has changed in the new version, too; yours stays.',
      'queue.ts waitOf has changed in the new version, too; yours stays.',
    ])
  })

  it('gets the new types of a signature that the learner has not changed', () => {
    const now = STUBS['queue.ts'].replace('now: number): Entry', 'now: bigint): Entry | undefined')
    const mine = WRITTEN.replaceAll('time', 'now')
    const lab = migrate({ 'queue.ts': mine }, { 'queue.ts': now })
    expect(queueOf(lab)).toContain(`take(now: bigint): Entry | undefined {\n    // why`)
    expect(lab.notes).toEqual([])
  })

  it('imports functions that were in the same file and are given now', () => {
    const inFile = (stub: string) => stub.replace(/import type \{ Entry \}.*\n/, `\n${ENTRY}`)
    const files = { lab: '03-scheduler', exports: EXPORTS, stubs: new Map([['queue.ts', STUBS['queue.ts']]]) }
    const released = new Map([['queue.ts', inFile(RELEASED['queue.ts'])]])
    const mine = new Map([['queue.ts', inFile(WRITTEN).replace(/import \{ entryOf \}.*\n/, '')]])
    const text = queueOf(migrateLab({ ...files, mine, released }))
    expect(text).not.toContain('interface Entry')
    expect(text).toContain(`import type { Entry } from "#scheduler/given/entry.ts";`)
  })

  it('keeps the comments of a function that the new version does not have', () => {
    const noted = WRITTEN.replace('/** How long to wait, in seconds. */', '// ask: why 5?')
    const now = STUBS['queue.ts'].replace(/\/\*\* How long[\s\S]*/, '')
    const text = queueOf(migrate({ 'queue.ts': noted }, { 'queue.ts': now }))
    expect(text).toContain('// ask: why 5?')
    expect(text).not.toContain('waitOf')
  })

  it('keeps the comments in a part that is not written yet, and its error is that of the new stub', () => {
    const notes = RELEASED['queue.ts'].replace('  throw', '  // first sort, then take\n  throw')
    const now = STUBS['queue.ts'].replace("'Take'", "'Take the oldest'")
    const text = queueOf(migrate({ 'queue.ts': notes }, { 'queue.ts': now }))
    expect(text).toContain("// first sort, then take\n  throw new NotImplemented('3.1', 'take', 'Take the oldest',")
  })

  it('is also kept in files that the learner has added', () => {
    const own = `import { entryOf } from './entry.ts'
import { take } from './queue.ts'
export const all = [take, entryOf]
`
    expect(migrate({ 'deep/own.ts': own.replaceAll("'./", "'../") }).files.get('deep/own.ts')).toBe(
      own.replace('./entry.ts', '#scheduler/given/entry.ts').replace('./queue.ts', '../queue.ts'),
    )
  })

  it('stays if the file has a syntax error, and its imports are updated', () => {
    const broken = WRITTEN.replace('return remember(entryOf(time));', 'return remember(')
    const lab = migrate({ 'queue.ts': broken })
    expect(queueOf(lab)).toBe(broken.replaceAll('./entry.ts', '#scheduler/given/entry.ts'))
    expect(notesOf(lab)).toEqual(['queue.ts has a syntax error, so only its imports were updated.'])
  })

  it('is reported if it uses something that this version does not have', () => {
    const text = WRITTEN.replace('{ entryOf }', '{ entryOf, oldest }')
    const lab = migrate({ 'queue.ts': text })
    expect(notesOf(lab)).toEqual(['queue.ts imports oldest from ./entry.ts, which this version does not have.'])
    expect(queueOf(lab)).toContain('import { entryOf, oldest } from "#scheduler/given/entry.ts";')
  })
})

describe('an import of a name that the kit exports, too,', () => {
  const HELPER = 'export const entryOf = 1\n'
  const importing = (specifier: string) => `import { entryOf } from '${specifier}'\n`

  it.each([
    ['./util', { 'util.ts': HELPER }],
    ['./util.js', { 'util.ts': HELPER }],
    ['./util', { 'util/index.ts': HELPER }],
    ['.', { 'index.ts': HELPER }],
    ['#scheduler/util', { 'util.ts': HELPER }],
    ['./util.ts', { 'util.ts': 'export const = (' }],
    ['../given/entry', {}],
  ])('stays %s with %o', (specifier, helpers) => {
    const lab = migrate({ 'own.ts': importing(specifier), ...helpers })
    expect([lab.files.get('own.ts'), notesOf(lab)]).toEqual([importing(specifier), []])
  })

  it.each([
    './util.ts',
    '../../shared/util.ts',
    '../given/util',
    '#scheduler/given/mine/entry.ts',
    '#kit/util.ts',
    '../../../kit/core/util.ts',
  ])('stays if %s has not come along', (specifier) => {
    expect(migrate({ 'own.ts': importing(specifier) }).files.get('own.ts')).toBe(importing(specifier))
  })

  it("never leads into another lab's code", () => {
    const text = "import { keyOf } from './queue.ts'\n"
    expect(migrate({ 'own.ts': text }).files.get('own.ts')).toBe(text)
  })
})

describe('a class', () => {
  const classOf = (members: string) => `export class Queue {\n${members}}\n`
  const size = `  size(): number {\n    throw new NotImplemented('3.1', 'Queue.size', 'Count', 'x')\n  }\n`
  const given = (n: number) => `\n  given(): number {\n    return ${n}\n  }\n`
  const written = `  #items: number[] = [];\n\n  size(): number {\n    return this.#items.length;\n  }\n`

  it('is merged member by member', () => {
    const lab = migrateLab({
      lab: '03-scheduler',
      mine: new Map([['a.ts', classOf(written + given(1))]]),
      released: new Map([['a.ts', classOf(size + given(1))]]),
      stubs: new Map([['a.ts', classOf(`${size + given(2)}\n  added(): void {}\n`)]]),
      exports: EXPORTS,
    })
    expect(lab.files.get('a.ts')).toBe(classOf(`${written + given(2)}\n  added(): void {}\n`))
  })
})

describe('a file that is given now', () => {
  it('is replaced if the learner has only formatted it', () => {
    const lab = migrate({ 'entry.ts': ENTRY.replaceAll('  ', '\t').replace('{ tries }', '{ tries };') })
    expect([lab.changedGiven.size, lab.notes, lab.files.has('entry.ts')]).toEqual([0, [], false])
  })

  it('is reported if the learner has changed it', () => {
    const changed = ENTRY.replace('{ tries }', '{ tries: tries + 1 }')
    const lab = migrate({ 'entry.ts': changed })
    expect([...lab.changedGiven]).toEqual([['entry.ts', changed]])
    expect(lab.files.has('entry.ts')).toBe(false)
  })

  it('stays in src if other files use functions that the learner has added', () => {
    const added = `export function twice(entry: Entry): Entry {\n  return entryOf(entry.tries * 2)\n}\n`
    const lab = migrate({
      'entry.ts': `${ENTRY}\n${added}`,
      'queue.ts': WRITTEN.replace('{ entryOf }', '{ entryOf, twice }'),
    })
    expect(lab.files.get('entry.ts')).toBe(
      `import { type Entry, entryOf } from '#scheduler/given/entry.ts'\n\n${added}`,
    )
    expect(queueOf(lab)).toContain(
      `import { entryOf } from "#scheduler/given/entry.ts";\nimport { twice } from "./entry.ts";`,
    )
    expect(notesOf(lab)).toEqual(['entry.ts keeps what you added to this file: twice.'])
  })
})

describe('a part that is a chore in the new version', () => {
  const THROW = /throw new NotImplemented.*/
  const CHORE = `${stub('#scheduler/given/entry.ts')
    .replace(/import \{ NotImplemented.*\n/, '')
    .replace('import type { Entry }', 'import { type Entry, entryOf }')
    .replace('@lab', '@written')
    .replace(THROW, 'return entryOf(tries({ tries }.tries(now)))')}
function tries(now: number): number {
  return now + 1
}
`
  const migrateIntoChore = (text: string) => migrate({ 'queue.ts': text }, { 'queue.ts': CHORE })

  it('keeps the version that the learner has written, without a note', () => {
    const lab = migrateIntoChore(WRITTEN)
    expect(queueOf(lab)).toContain('return remember(entryOf(time));')
    expect(queueOf(lab)).toContain('@written 3.1')
    expect(notesOf(lab)).toEqual([])
  })

  it('keeps a half-written version, and the import that it needs', () => {
    const text = queueOf(migrateIntoChore(RELEASED['queue.ts'].replace('throw', 'const begun = now\n  throw')))
    expect(text).toMatch(/const begun = now\s+throw new NotImplemented/)
    expect(text).toContain('import { NotImplemented }')
  })

  it("becomes our code if it was a stub, and our helpers do not collide with the learner's", () => {
    const helpers = "const entryOf = () => 'mine'\nconst tries = 'mine'\n"
    const text = queueOf(migrateIntoChore(RELEASED['queue.ts'] + helpers))
    expect(text).not.toContain('NotImplemented')
    expect(text).toContain(helpers)
    expect(text).toContain('return entryOf2(tries2({ tries: tries2 }.tries(now)))')
    expect(text).toContain("import { entryOf as entryOf2 } from '#scheduler/given/entry.ts'")
    expect(text).toContain('function tries2(now: number)')
  })
})
