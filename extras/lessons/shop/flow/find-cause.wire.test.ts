/**
 * Learners' files that keep a shop from running, each in a real process.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag not-sampled
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readChapters } from '../../engine/read-chapters.ts'
import { processStarter } from '../../terminal/start-process.ts'
import type { ComponentName } from '../components.ts'
import type { ComponentFile } from '../serve-shop.ts'
import { checkpointFile } from './checkpoint-file.ts'
import { findCause } from './find-cause.ts'
import { RunningShop } from './running-shop.ts'
import { SILENT_SECONDS, type StartShop } from './shop-lesson.ts'

const chapters = readChapters(root)
const start: StartShop = processStarter(root, 'shop-program.ts', SILENT_SECONDS)
const SCREEN = { write() {}, showObstacle() {}, saveFiles() {} }
const OPEN = { id: 'shop-open', part: 1 } as const
const BIND = "await bind(pod, 'node-1')"

function checkpoint(id: string, ...edit: [from: string, to: string] | []): ComponentFile {
  const chapter = chapters.find(({ lessons }) => lessons.some((lesson) => lesson.id === id))!
  const file = checkpointFile(root, chapter, id)!
  if (edit.length === 0) return file
  expect(file.text).toContain(edit[0])
  return { ...file, text: file.text.replace(...edit) }
}

function fileOf(component: ComponentName, entry: string, body: string): ComponentFile {
  const text = `import { resources } from '#kit/api/resources.ts'
export async function ${entry}({ client }) {\n${body}\n}`
  return { component, path: chapters.find(({ id }) => id === component)!.file, text }
}

it('finds no cause in files that carry the shop', async () => {
  expect(await findCause(start, { ...OPEN, files: [checkpoint('scheduler-2'), checkpoint('proxy-3')] })).toBeUndefined()
})

it('names the one file among several that is the cause', async () => {
  const idle = checkpoint('scheduler-2', BIND, '')
  const cause = await findCause(start, { ...OPEN, files: [idle, checkpoint('proxy-3')] })
  expect(cause).toEqual({
    files: [idle],
    text: expect.stringMatching(/^Our answer does not reach the goals with your scheduler, .* 0 of 3 pods are ready/),
  })
})

it.each([
  ['a syntax error', `${BIND} )`, /Line \d+ has a syntax error/],
  ['a mistake that throws', 'await bind(pod, pod.spec.node.name)', /Line \d+ has thrown TypeError/],
  ['a call that ends the process', 'process.exit()', /It has ended the process/],
])('tells %s', async (_title, line, words) => {
  const cause = await findCause(start, { ...OPEN, files: [checkpoint('scheduler-2', BIND, line)] })
  expect(cause?.text).toMatch(words)
})

it('ends a loop that never waits', async () => {
  const files = [checkpoint('scheduler-2', BIND, 'for (;;) await 0')]
  expect((await findCause(processStarter(root, 'shop-program.ts', 2), { ...OPEN, files }))?.text).toContain(
    'a loop that never waits',
  )
})

it('stops controllers that create pods without end', async () => {
  const pod =
    "{ metadata: { namespace: 'default', generateName: 'a-' }, spec: { containers: [{ name: 'a', image: 'a' }] } }"
  const files = [fileOf('controllers', 'runControllers', `for (;;) await client.create(resources.pods, ${pod})`)]
  expect((await findCause(start, { ...OPEN, files }))?.text).toContain('more than 100 pods')
})

it("blames the learner's number, and not their code, if they ask for too many pods", async () => {
  const files = [checkpoint('scheduler-2')]
  const shop = new RunningShop(start, { ...OPEN, files }, SCREEN)
  await shop.rehearsed
  const manifest = readFileSync(join(root, 'kit/examples/shop/shop.yaml'), 'utf8').replace(
    'replicas: 3',
    'replicas: 1e6',
  )
  const applied = shop.ask({ do: 'run', script: 'kubectl apply -f shop.yaml', manifest }).catch(() => {})
  await shop.pass(60_000)
  shop.close()
  await applied
  expect(shop.obstacle).toEqual({ text: expect.stringContaining('You have asked for 1000000 pods'), files: [] })
})

it('blames no file if the shop cannot be loaded at all', async () => {
  const broken: StartShop = processStarter(root, 'no-such-program.ts', SILENT_SECONDS)
  const shop = new RunningShop(broken, { ...OPEN, files: [checkpoint('scheduler-2')] }, SCREEN)
  await shop.rehearsed
  await shop.pass(0)
  expect(shop.obstacle).toEqual({ text: expect.stringContaining('The cluster does not run.'), files: [] })
})
