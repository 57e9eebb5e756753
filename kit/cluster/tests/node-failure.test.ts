/** An engine that pauses a container while a command starts in it can neither resume nor remove it. Nodes run commands often. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { markdownFilesOf } from '#course/guides/guide-files.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'

it('the docs and guides let a node fail by stopping it, and never by pausing it', () => {
  const namesIn = (folder: string) => listFolder(join(repositoryRoot, folder))
  const docs = namesIn('docs').flatMap((name) => (name.endsWith('.md') ? [`docs/${name}`] : []))
  const guides = namesIn('labs').flatMap((name) => (/^\d/.test(name) ? markdownFilesOf(repositoryRoot, name) : []))
  const pagesWith = (text: string) =>
    [...docs, ...guides].filter((page) => readFileSync(join(repositoryRoot, page), 'utf8').includes(text))
  expect(pagesWith('docker stop bm-')).toEqual(
    expect.arrayContaining(['docs/cluster.md', 'labs/04-controllers/guide/experiment.md']),
  )
  expect(pagesWith('docker pause bm-')).toEqual([])
})
