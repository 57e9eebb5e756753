/** Learners' files that keep a shop from running, each in a real process. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import type { SeatName } from '#shop/seats.ts'
import type { FileToSeat } from '#shop/serve-shop.ts'
import type { ShopView } from '#shop/view.ts'
import { readChapters } from '../read-chapters.ts'
import { shopStarter } from '../terminal/start-shop.ts'
import { checkpointToSeat } from './checkpoint-to-seat.ts'
import { findCause } from './find-cause.ts'
import { ShopConnection } from './shop-connection.ts'
import { blameOf } from './shop-words.ts'

const chapters = readChapters(root)
const start = shopStarter(root)
const OPEN = { id: 'shop-open', part: 1 } as const
const BIND = "await bind(pod, 'node-1')"

function checkpoint(id: string, ...edit: [from: string, to: string] | []): FileToSeat {
  const chapter = chapters.find(({ lessons }) => lessons.some((lesson) => lesson.id === id))!
  const file = checkpointToSeat(root, chapter, id)!
  if (edit.length === 0) return file
  expect(file.text).toContain(edit[0])
  return { ...file, text: file.text.replace(...edit) }
}

function component(seat: SeatName, entry: string, body: string): FileToSeat {
  const text = `import { resources } from '#kit/api/resources.ts'
export async function ${entry}({ client }) {\n${body}\n}`
  return { seat, path: chapters.find(({ id }) => id === seat)!.file, text }
}

it('finds no cause in files that carry the shop', async () => {
  expect(await findCause(start, { ...OPEN, files: [checkpoint('scheduler-2'), checkpoint('proxy-3')] })).toBeUndefined()
})

it('names the one file among several that is the cause', async () => {
  const idle = checkpoint('scheduler-2', BIND, '')
  const cause = await findCause(start, { ...OPEN, files: [idle, checkpoint('proxy-3')] })
  expect(cause).toEqual({
    files: [idle],
    text: expect.stringMatching(/^With your scheduler, .* 0 of 3 pods are ready/),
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
  expect((await findCause(shopStarter(root, 2), { ...OPEN, files }))?.text).toContain('a loop that never waits')
})

it('stops controllers that create pods without end', async () => {
  const pod =
    "{ metadata: { namespace: 'default', generateName: 'a-' }, spec: { containers: [{ name: 'a', image: 'a' }] } }"
  const files = [component('controllers', 'runControllers', `for (;;) await client.create(resources.pods, ${pod})`)]
  expect((await findCause(start, { ...OPEN, files }))?.text).toContain('more than 100 pods')
})

it("blames the learner's number, and not their code, if they ask for too many pods", async () => {
  const files = [checkpoint('scheduler-2')]
  const shop = new ShopConnection(start)
  await shop.ask({ do: 'open', ...OPEN, files })
  const manifest = readFileSync(join(root, 'kit/examples/shop/shop.yaml'), 'utf8').replace(
    'replicas: 3',
    'replicas: 1e6',
  )
  const applied = shop.run('kubectl apply -f shop.yaml', manifest).catch(() => {})
  const view = await shop.ask<ShopView>({ do: 'pass', ms: 60_000 })
  shop.end()
  await applied
  expect(blameOf(view, files)).toEqual({ text: expect.stringContaining('You have asked for 1000000 pods'), files: [] })
})
