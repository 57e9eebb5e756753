/**
 * The texts that can be read but not changed: given code, tests, the kit, and the types of packages. Solutions are not
 * among them.
 */
import type { Texts } from '../../course-data/lab-data.ts'
import { sourceChunkOf } from '../../course-data/source-address.ts'
import { loadJson } from '../../workers/page/start-worker.ts'

const unpacked = new Map<string, Texts>()

/** Rejects if the site does not have the file. */
export async function readSource(path: string): Promise<string> {
  const texts = await readSourcesAround(path)
  if (!Object.hasOwn(texts, path)) throw new Error(`These pages do not have ${path}.`)
  return texts[path]!
}

/** All texts that come with this file, such as those of its lab. */
export async function readSourcesAround(path: string): Promise<Texts> {
  const name = sourceChunkOf(path)
  const texts = unpacked.get(name) ?? (await loadJson<Texts>(name))
  unpacked.set(name, texts)
  return texts
}
