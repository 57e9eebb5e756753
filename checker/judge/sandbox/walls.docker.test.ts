/**
 * The walls of both sandboxes, as the kernel describes them to the code inside. The program only reads, so it does no
 * harm if a wall is missing. `../hostile.docker.test.ts` has submissions that run against them.
 *
 * @module-tag slow
 */
import { mkdtempSync, readlinkSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { describeWith } from '#testing/tools.ts'
import { PROGRAM } from '../rpc/program-name.ts'
import { strongestIsolation } from './choose-isolation.ts'
import { dataLimitBytes } from './data-limit.ts'
import { dockerIsolation, type Isolation, namespaceIsolation } from './isolate.ts'
import { readAnswer } from './read-answer.ts'
import { LIMITS } from './sandbox.ts'

const NOBODY = 65_534

const PROBE = `import fs from 'node:fs'
import os from 'node:os'
const read = (...paths) => paths.filter(fs.existsSync).map((path) => fs.readFileSync(path, 'utf8').trim())[0]
const inside = {
  status: read('/proc/self/status'),
  limits: read('/proc/self/limits'),
  mounts: read('/proc/self/mounts'),
  networkNamespace: fs.readlinkSync('/proc/self/ns/net'),
  interfaces: Object.keys(os.networkInterfaces()),
  processIds: fs.readdirSync('/proc').filter(Number),
  seesKit: fs.existsSync(${JSON.stringify(join(repositoryRoot, 'package.json'))}),
  groupMemory: read('/sys/fs/cgroup/memory.max', '/sys/fs/cgroup/memory/memory.limit_in_bytes'),
  groupProcesses: read('/sys/fs/cgroup/pids.max', '/sys/fs/cgroup/pids/pids.max'),
}
fs.writeFileSync(process.argv[2] + '/to-judge', JSON.stringify(inside))`

interface Inside {
  /** The texts of these three files in `/proc/self`. */
  readonly status: string
  readonly limits: string
  readonly mounts: string
  readonly networkNamespace: string
  readonly interfaces: readonly string[]
  readonly processIds: readonly string[]
  readonly seesKit: boolean
  /** The limits of its control group, of version 1 or 2. */
  readonly groupMemory?: string
  readonly groupProcesses?: string
}

const place = mkdtempSync(join(tmpdir(), 'walls-'))
afterAll(() => rmSync(place, { recursive: true, force: true }))

async function lookInside({ name, start }: Isolation): Promise<Inside> {
  const program = join(place, name, 'program')
  writeFiles(program, [[PROGRAM, PROBE]])
  const packages = join(repositoryRoot, 'node_modules')
  return JSON.parse(await readAnswer(start, { program, packages, owner: place }, 1_000_000))
}

/** The numbers in the line that begins with this name. */
function numbersOf(text: string, name: string): number[] {
  const line = text.split('\n').find((each) => each.startsWith(name))
  return line?.match(/\b[\da-f]+\b/g)?.map(Number) ?? []
}

/** Without the kernel's own files. */
function writableMounts({ mounts }: Inside): string[] {
  return mounts
    .split('\n')
    .map((line) => line.split(' '))
    .flatMap(([, path = '', , options = '']) => (options.startsWith('rw') ? path : []))
    .filter((path) => !/^\/(proc|sys|dev)(\/|$)/.test(path))
}

function itHasTheCommonWalls(inside: () => Inside): void {
  it('has no network', () => {
    expect(inside().networkNamespace).not.toBe(readlinkSync('/proc/self/ns/net'))
    expect(inside().interfaces).toEqual(['lo'])
  })

  it("sees none of the grader's files, and can write only to its scratch folder", () => {
    expect(inside().seesKit).toBe(false)
    expect(writableMounts(inside()).filter((path) => path !== '/tmp')).toEqual([])
  })

  it('runs as nobody, without capabilities or a way to gain some', () => {
    const { status } = inside()
    for (const ids of ['Uid', 'Gid']) expect(numbersOf(status, ids), ids).toEqual(Array(4).fill(NOBODY))
    for (const set of ['CapPrm', 'CapBnd']) expect(numbersOf(status, set), set).toEqual([0])
    expect(numbersOf(status, 'NoNewPrivs')).toEqual([1])
  })

  it('sees no other process', () => {
    expect(inside().processIds).toEqual(['1'])
  })
}

describeWith(['docker'], 'code in a container', () => {
  let inside: Inside
  beforeAll(async () => {
    // This makes the image, if it is missing.
    expect(await strongestIsolation()).toBe(dockerIsolation)
    inside = await lookInside(dockerIsolation)
  })

  itHasTheCommonWalls(() => inside)

  it('has limited memory', () => {
    expect(inside.groupMemory).toBe(String(LIMITS.memoryBytes))
  })

  it('can start only a few processes', () => {
    expect(inside.groupProcesses).toBe(String(LIMITS.processes))
  })
})

describeWith(['bwrap'], 'code in Linux namespaces', () => {
  let inside: Inside
  beforeAll(async () => {
    inside = await lookInside(namespaceIsolation)
  })

  itHasTheCommonWalls(() => inside)

  it('has limited memory', () => {
    expect(numbersOf(inside.limits, 'Max data size')).toEqual([dataLimitBytes(), dataLimitBytes()])
  })

  it('can start only a few processes', () => {
    expect(numbersOf(inside.limits, 'Max processes')).toEqual([LIMITS.processes, LIMITS.processes])
  })
})
