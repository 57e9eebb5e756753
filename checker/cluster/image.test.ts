/** A Dockerfile cannot import the list of the kit's folders, so it repeats that list. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { KIT_FOLDERS } from '#kit/kit-folders.ts'

it('copies each folder of the kit into the image of the pods', () => {
  const dockerfile = readFileSync(new URL('Dockerfile', import.meta.url), 'utf8')
  const copied = [...dockerfile.matchAll(/^COPY (\w+) \/kit\/\1$/gm)].map(([, folder]) => folder)
  expect(copied).toEqual(KIT_FOLDERS)
})
