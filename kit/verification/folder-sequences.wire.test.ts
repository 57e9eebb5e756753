/**
 * Random sequences of what people do with copies of the kit, on a mock engine. No cluster may lose its data, unless its
 * own folder asks for that.
 *
 * There is one exception. From elsewhere, a renamed folder looks like a deleted one until it starts again. So `clean`
 * with the name of its volume removes that, as the user has decided.
 */
import { cpSync, mkdirSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { clusterDirectory, createDirectories, writeJsonFile } from '#cluster/data/cluster-directory.ts'
import { claimVolume, ensureVolume } from '#cluster/host/host-volume.ts'
import { UsageError } from '#course/terminal/usage-error.ts'
import { createRandom, type Random } from '#testing/simulators/random.ts'
import { clean, down } from '../workshop/cli/cluster/down.ts'
import { createKitFolder, type KitFolder } from './testing/kit-folder.ts'
import { type MockEngine, startMockEngine } from './testing/mock-engine.ts'

const SEEDS = Array.from({ length: 40 }, (_, index) => index + 1)
const STEPS = 60
/** There are few, so that folders often get the path of another one. */
const PLACES = ['a', 'b', 'c', 'd']

/** What the test knows about a folder, and the kit has to find out. */
interface Folder {
  place: string
  /** The volume of its last start. A copy has none. */
  volume?: string
  startedAt?: string
}

let home: KitFolder
let engine: MockEngine
let folders: Folder[]

beforeEach(async () => {
  home = createKitFolder()
  engine = await startMockEngine()
  folders = []
  vi.stubEnv('DOCKER_HOST', engine.address)
  vi.spyOn(console, 'log').mockImplementation(() => {})
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
  engine.stop()
  home.remove()
})

describe.runIf(process.platform === 'linux')('copy, rename, delete, start, down and clean', () => {
  it.each(SEEDS)('lose no data in the order of seed %i', async (seed) => {
    const random = createRandom(seed, 0)
    const history: string[] = []
    try {
      for (let step = 0; step < STEPS; step++) {
        const [description, act] = random.pick(possibleActions(random))
        history.push(description)
        await act()
        const volumes = folders.flatMap(({ volume }) => volume ?? [])
        expect(engine.names('volumes'), 'A cluster has lost its data').toEqual(expect.arrayContaining(volumes))
        expect(new Set(volumes).size, 'Two clusters have one volume').toBe(volumes.length)
      }
    } catch (error) {
      throw new Error(`Seed ${seed} fails after: ${history.join('; ')}`, { cause: error })
    }
  })
})

type Action = readonly [description: string, act: () => unknown]

function possibleActions(random: Random): Action[] {
  if (folders.length === 0) return [['new a', () => create('a')]]
  const folder = random.pick(folders)
  const { place } = folder
  const actions: Action[] = [
    [`start ${place}`, () => start(folder)],
    [`down ${place}`, () => stop(folder, false)],
    [`down --delete-data ${place}`, () => stop(folder, true)],
    [`clean everything from ${place}`, () => cleanEverything(folder)],
    [`delete ${place}`, () => remove(folder)],
  ]
  const free = PLACES.filter((each) => folders.every((other) => other.place !== each))
  for (const to of free) {
    actions.push([`copy ${place} ${to}`, () => copy(folder, to)], [`rename ${place} ${to}`, () => rename(folder, to)])
  }
  return actions
}

function pathOf(place: string): string {
  return join(home.path, place)
}

async function create(place: string): Promise<void> {
  const folder = { place }
  mkdirSync(pathOf(place))
  folders.push(folder)
  await start(folder)
}

function copy({ place }: Folder, to: string): void {
  cpSync(pathOf(place), pathOf(to), { recursive: true })
  folders.push({ place: to })
}

/** The containers keep running, as those of a folder that the command cannot see do. */
function rename(folder: Folder, to: string): void {
  renameSync(pathOf(folder.place), pathOf(to))
  folder.place = to
}

function remove(folder: Folder): void {
  stopContainers(folder)
  rmSync(pathOf(folder.place), { recursive: true })
  folders = folders.filter((other) => other !== folder)
}

async function start(folder: Folder): Promise<void> {
  const directory = clusterDirectory('default', pathOf(folder.place))
  stopContainers(folder)
  try {
    await claimVolume(engine.docker, directory, () => {})
  } catch (error) {
    // Only a copy may be refused, and it must learn what to type.
    if (folder.volume || !String(error).includes('npm run cluster -- ')) throw error
    return
  }
  createDirectories(directory)
  writeJsonFile(directory.layoutFile, {})
  const { name } = await ensureVolume(engine.docker, directory, 3)
  expect(name, 'The cluster has started without its data').toBe(folder.volume ?? name)
  folder.volume = name
  folder.startedAt = folder.place
  engine.items.containers.push({ Name: `${name}-host`, Labels: {}, volume: name })
}

async function stop(folder: Folder, deleteData: boolean): Promise<void> {
  stopContainers(folder)
  vi.spyOn(process, 'cwd').mockReturnValue(pathOf(folder.place))
  await down({ name: 'default', deleteData })
  if (!deleteData) return
  expect(engine.names('volumes'), 'The data is not deleted').not.toContain(folder.volume)
  folder.volume = undefined
}

async function cleanEverything(from: Folder): Promise<void> {
  vi.spyOn(process, 'cwd').mockReturnValue(pathOf(from.place))
  for (const name of engine.names('volumes')) {
    const owner = folders.find(({ volume }) => volume === name)
    const isRunning = engine.items.containers.some(({ volume }) => volume === name)
    const looksDeleted = owner && owner !== from && owner.place !== owner.startedAt && !isRunning
    if (looksDeleted) continue
    await clean(name).catch((error: unknown) => expect(error).toBeInstanceOf(UsageError))
  }
}

function stopContainers({ volume }: Folder): void {
  engine.items.containers = engine.items.containers.filter((container) => container.volume !== volume)
}
