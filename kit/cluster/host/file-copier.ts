/** Brings files of this machine into the host container. */
import { statSync } from 'node:fs'
import type Dockerode from 'dockerode'
import { type ImageFile, tarStream } from '../images/root-filesystem.ts'

/**
 * Returns a function that copies files into the container, unless they are unchanged since its last call.
 *
 * @param listFiles the paths on this machine, by their paths in the container
 */
export function createFileCopier(
  container: Dockerode.Container,
  listFiles: () => ReadonlyMap<string, string>,
): () => Promise<void> {
  const copied = new Map<string, number | undefined>()
  async function copy(): Promise<void> {
    const changed = [...listFiles()]
      .map(([target, source]) => ({ target, source, savedMs: statSync(source, { throwIfNoEntry: false })?.mtimeMs }))
      .filter(({ target, savedMs }) => savedMs !== undefined && copied.get(target) !== savedMs)
    if (changed.length === 0) return
    const files = new Map<string, ImageFile>(changed.map(({ target, source }) => [target, { kind: 'host', source }]))
    await container.putArchive(tarStream(files) as unknown as NodeJS.ReadableStream, { path: '/' })
    for (const { target, savedMs } of changed) copied.set(target, savedMs)
  }
  let last = Promise.resolve()
  // One after the other, so that no program starts while its files are being written.
  return () => {
    last = last.then(copy, copy)
    return last
  }
}
