/** Step 5.14: the files of a volume change all at once. */
import { describe, expect } from 'vitest'
import * as volumeUpdateModule from '#kubelet/volume-update.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'

const { updatePlan } = withFrozenInputs(volumeUpdateModule)

const source = 'kubernetes pkg/volume/util/atomic_writer.go, Write'

type Entry = { readonly link: string } | { readonly version: string; readonly names: readonly string[] }
/** Which version of each file a process reads, by name. A file that cannot be read is missing. */
type View = Readonly<Record<string, string>>

/** A volume in memory. It writes down what a process can read after each operation. */
class VolumeInMemory {
  readonly entries = new Map<string, Entry>()
  views: View[] = []

  /** @param crashAfter how many operations are carried out before the kubelet crashes */
  update(version: string, newNames: readonly string[], crashAfter?: number): void {
    this.views = []
    const plan = updatePlan({ present: [...this.entries.keys()], next: version, newNames })
    for (const operation of plan.slice(0, crashAfter)) {
      if (operation.kind === 'write') this.#set(operation.directory, { version, names: newNames })
      if (operation.kind === 'remove') this.#set(operation.path, undefined)
      if (operation.kind === 'rename') this.#rename(operation.from, operation.to)
      if (operation.kind === 'link') this.#link(operation.path, operation.target)
    }
  }

  #link(path: string, link: string): void {
    const present = this.entries.get(path)
    if (present && 'link' in present && present.link === link) return
    if (present) this.#set(path, undefined)
    this.#set(path, { link })
  }

  #rename(from: string, to: string): void {
    const entry = this.entries.get(from)
    if (!entry || !('link' in entry)) throw new Error(`rename: "${from}" is not a link`)
    this.entries.delete(from)
    this.#set(to, entry)
  }

  #set(path: string, entry: Entry | undefined): void {
    if (entry) this.entries.set(path, entry)
    else this.entries.delete(path)
    const seen = this.#names().flatMap((name) => {
      const version = this.#read(name)
      return version === undefined ? [] : [[name, version]]
    })
    this.views.push(Object.fromEntries(seen))
  }

  #names(): string[] {
    return [...this.entries.keys()].filter((name) => !name.startsWith('..'))
  }

  #read(path: string): string | undefined {
    const [first = '', ...rest] = path.split('/')
    const entry = this.entries.get(first)
    if (!entry) return undefined
    if ('link' in entry) return this.#read([entry.link, ...rest].join('/'))
    return entry.names.includes(rest.join('/')) ? entry.version : undefined
  }
}

/** Three versions: the second one has a new file, and the third one lacks a file. */
function threeVersions(): { volume: VolumeInMemory; views: View[] } {
  const volume = new VolumeInMemory()
  volume.update('..v1', ['key', 'certificate'])
  const views: View[] = []
  volume.update('..v2', ['key', 'certificate', 'authority'])
  views.push(...volume.views)
  volume.update('..v3', ['key', 'certificate'])
  return { volume, views: [...views, ...volume.views] }
}

describe('An update of a volume', () => {
  labTest(
    'fills a new volume',
    {
      scenario: 'A volume is empty, and gets the files key and certificate.',
      rule: 'A process can read both files, through the link ..data. No other link is left.',
      source,
    },
    () => {
      const volume = new VolumeInMemory()
      volume.update('..v1', ['key', 'certificate'])
      expect(volume.views.at(-1)).toEqual({ key: '..v1', certificate: '..v1' })
      expect([...volume.entries.keys()].sort()).toEqual(['..data', '..v1', 'certificate', 'key'])
    },
  )

  labTest(
    'never shows files of two versions',
    {
      scenario:
        'A Secret with a key and its certificate changes twice. A server reads both files after each operation.',
      rule: 'A new certificate with an old key is useless. So all files change in the same moment.',
      source,
    },
    () => {
      const mixed = threeVersions().views.filter((view) => new Set(Object.values(view)).size > 1)
      expect(mixed).toEqual([])
    },
  )

  labTest(
    'never hides a file that both versions have',
    {
      scenario:
        'A Secret with a key and its certificate changes twice. A server reads both files after each operation.',
      rule: 'The key and the certificate can be read at any time.',
      source,
    },
    () => {
      const incomplete = threeVersions().views.filter(({ key, certificate }) => !key || !certificate)
      expect(incomplete).toEqual([])
    },
  )

  labTest(
    'leaves nothing of the old version',
    {
      scenario: 'The second version of a Secret has the file authority, and the third one does not.',
      rule: 'In the end there are only the new files. Otherwise the disk fills up with old versions.',
      source,
    },
    () => {
      const { volume } = threeVersions()
      expect(volume.views.at(-1)).toEqual({ key: '..v3', certificate: '..v3' })
      expect([...volume.entries.keys()].sort()).toEqual(['..data', '..v3', 'certificate', 'key'])
    },
  )

  labTest(
    'finishes what a crash has interrupted',
    {
      scenario:
        'The kubelet crashes in the middle of an update, after one, two or more operations. Then it updates again.',
      rule: 'The next update also removes what the interrupted one has left.',
      source,
    },
    () => {
      const left = [1, 2, 3, 4, 5].map((crashAfter) => {
        const volume = new VolumeInMemory()
        volume.update('..v1', ['key'])
        volume.update('..v2', ['key', 'authority'], crashAfter)
        volume.update('..v3', ['key'])
        return [...volume.entries.keys()].sort().join(' ')
      })
      expect(new Set(left)).toEqual(new Set(['..data ..v3 key']))
    },
  )
})
