/**
 * An edition as a student has it, in a folder of its own.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { execFile } from 'node:child_process'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readExports } from '#course/migrate/homes.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { zipOf } from '../../checker/intake/zip-of.ts'
import type { EditionFiles } from './add-on-edition.ts'
import { type WrittenEdition, writeEditionOfLab3 } from './test-edition.ts'
import { writeTeachersFolder } from './write-teachers-folder.ts'

let edition: WrittenEdition
let folder: string
let files: EditionFiles
const run = (...args: string[]) => edition.run(...args)

beforeAll(async () => {
  edition = await writeEditionOfLab3()
  folder = edition.folder
  files = edition.files
})
afterAll(async () => {
  await run('cluster', 'down', '--name', 'edition')
  edition.remove()
})

it('keeps its lab and stays without recipes in a new version, also in a lab.yaml that the teacher has changed', async () => {
  const classroom = join(folder, 'classroom')
  const labYaml = join(classroom, 'labs/03-scheduler/lab.yaml')
  const args = ['cli/start.mjs', 'edition', '--out', classroom]
  writeTeachersFolder(classroom, files, readExports(root))
  writeFileSync(labYaml, `${readFileSync(labYaml, 'utf8')}# My remark\n`)
  for (const flags of [['--no-recipes'], []]) {
    const { stdout } = await promisify(execFile)(process.execPath, [...args, ...flags], { cwd: root })
    expect(stdout).toContain('The edition with lab 3 (Scheduler) is in')
    expect(stdout).toContain('It has no hints that are nearly the code')
    expect(readFileSync(labYaml, 'utf8')).toMatch(/question:[\s\S]*# My remark/)
    expect(readFileSync(labYaml, 'utf8')).not.toContain('recipe:')
  }
})

describe('a kit for a class with lab 3', () => {
  it('shows the first part to write', async () => {
    expect(await run('lab')).toMatch(/Lab 3 · Scheduler +npm run lab 3/)
    await expect(run('lab', '3.1')).rejects.toMatchObject({ stdout: expect.stringContaining('backoffMs') })
  })

  it('has no type error', async () => {
    const { scripts } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    const projects = [...scripts.typecheck.matchAll(/tsc -p (\S+)/g)].map(([, project]) => project)
    expect(projects).toContain('labs')
    for (const project of projects) {
      const tsc = [join(root, 'node_modules/typescript/bin/tsc'), '-p', project]
      await promisify(execFile)(process.execPath, tsc, { cwd: folder })
    }
  })

  it('names the method at fault, and gives its hint', async ({ onTestFinished }) => {
    const queue = 'labs/03-scheduler/src/queue.ts'
    onTestFinished(() => writeFileSync(join(folder, queue), files.get(queue)!))
    const right = readFileSync(join(root, 'solutions/03-scheduler/queue.ts'), 'utf8')
    writeFileSync(join(folder, queue), right.replace('attempts + 1', 'attempts'))
    await expect(run('lab', '3.1')).rejects.toMatchObject({
      stdout: expect.stringMatching(/Fault in +SchedulingQueue\.pop/),
    })
    expect(await run('hint', '3.1')).toContain('SchedulingQueue.pop')
  })

  it('refuses commands that it does not have', async () => {
    await expect(run('solution', '3.1')).rejects.toMatchObject({
      stderr: expect.stringContaining('not part of this edition'),
    })
    await expect(run('lab', '2')).rejects.toMatchObject({ stderr: expect.stringContaining('There is no lab "2"') })
  })

  it('takes a new version from a zip, with the work in it', async () => {
    const queue = 'labs/03-scheduler/src/queue.ts'
    const own = 'labs/03-scheduler/tests/own.test.ts'
    const changed = 'labs/03-scheduler/lab.yaml'
    const page = 'docs/cluster.md'
    const read = (path: string) => readFileSync(join(folder, path), 'utf8')
    const write = (path: string, text: string) => writeFileSync(join(folder, path), text)
    write(queue, `${read(queue)}\nexport const mine = 1\n`)
    write(own, '// My test\n')
    write(changed, `${read(changed)}# My remark\n`)
    write(page, 'My notes\n')
    const next = new Map(files).set(queue, `${files.get(queue)}\nexport const isNew = 2\n`).set(page, 'New text\n')
    const zip = join(folder, 'New edition.zip')
    writeFileSync(zip, zipOf([...next].map(([path, content]) => ({ path: `classroom/${path}`, content }))))

    const said = await run('update', zip)

    expect(said).toContain(`${page} has changed in the new version, too: yours is kept as ${page}.mine`)
    for (const line of ['const mine = 1', 'const isNew = 2']) expect(read(queue)).toContain(line)
    expect([read(own), read(page), read(`${page}.mine`)]).toEqual(['// My test\n', 'New text\n', 'My notes\n'])
    expect(read(changed)).toContain('# My remark')
    expect(await run('lab')).toMatch(/Lab 3 · Scheduler +npm run lab 3/)
    const unpacked = join(folder, '.lab', 'New edition')
    writeFiles(unpacked, next.set(page, 'Newer text\n').set('docs/.DS_Store', ''))
    await run('update', unpacked)
    expect([read(page), read(own)]).toEqual(['Newer text\n', '// My test\n'])
    expect(read('.handed-out.json')).not.toContain('.DS_Store')
    writeFileSync(zip, zipOf([{ path: 'labs/03-scheduler/src/queue.ts' }]))
    await expect(run('update', zip)).rejects.toMatchObject({ stderr: expect.stringContaining('Nothing has changed') })
  })

  it('gives full points for a right solution, and runs a cluster with it', async () => {
    cpSync(join(root, 'solutions/03-scheduler'), join(folder, 'labs/03-scheduler/src'), { recursive: true })
    expect(await run('lab', '3')).toMatch(/All \d+ steps pass/)

    expect(await run('up', '--mine', '3', '--runtime', 'fake', '--name', 'edition', '--detach')).toContain('Ready')
  })
})
