/**
 * The gate of the shop lessons. Each is played with the checkpoints that a learner has by then, with components of other
 * designs, and on the big cluster.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import type { ClusterOptions } from '#simulation/parts.ts'
import { sample } from '#testing/sampling.ts'
import { shopImage } from '../../../../kit/examples/shop/releases.ts'
import type { Chapter } from '../../engine/lesson.ts'
import { createLoader } from '../../engine/load-in-node.ts'
import { readChapters } from '../../engine/read-chapters.ts'
import { lessonRecordOf } from '../../engine/record.ts'
import { stopsOf } from '../../engine/stops.ts'
import { COMPONENTS, type ComponentName } from '../../shop/components.ts'
import { type Action, BEGIN } from '../../shop/exercise.ts'
import { EXERCISES } from '../../shop/exercises/list.ts'
import { checkpointFile } from '../../shop/flow/checkpoint-file.ts'
import { loadOwnFile } from '../../shop/flow/load-own-file.ts'
import { filesToRun, type ShopLesson } from '../../shop/flow/shop-lesson.ts'
import type { OwnFile } from '../../shop/own-files.ts'
import { openShop, playAnswer } from '../../shop/play-actions.ts'
import type { ComponentFile } from '../../shop/serve-shop.ts'
import { ANSWERS } from './answers.ts'

/** Step 3.13 does not demand spreading, and the other scheduler fills one node first. The lesson then offers ours. */
const BEYOND_OTHER_DESIGNS: Readonly<Record<string, string>> = {
  'shop-night': 'When the node died, the shop served nobody.',
}

const chapters = readChapters(root)
const lessons = chapters.flatMap((chapter) => chapter.shop.map((lesson) => ({ ...lesson, chapter })))
const load = (files: readonly ComponentFile[]) =>
  Promise.all(files.map((file) => loadOwnFile(file, createLoader(root, file.path))))

it('each exercise has a place in the course, in the order of its list', () => {
  const inOrder = chapters.flatMap(stopsOf).filter(({ kind }) => kind === 'shop')
  expect(inOrder.map(({ id }) => id)).toEqual(Object.keys(EXERCISES))
})

// The other lessons are played only with our answer.
const sampledLessons = sample(
  lessons,
  { of: 'lessons', only: ['shop-night', 'shop-service', 'shop-readiness'] },
  ({ id }) => id,
)

describe.each(lessons)('$id', (lesson) => {
  const { id, chapter } = lesson
  const { answer } = EXERCISES[id]!
  const { right, wrong } = ANSWERS[id]!
  const cluster: ClusterOptions = { etcd: chapter.part === 2 ? 'raft' : 'quick' }
  const files = checkpointsAt(chapter, lesson)
  const playOnCheckpoints = async (actions: readonly Action[]) => play(id, actions, await load(files), cluster)

  it('has a hint, and takes 5 to 10 minutes', () => {
    expect(lesson.hints).not.toEqual([])
    expect(lesson.minutes).toBeGreaterThanOrEqual(5)
    expect(lesson.minutes).toBeLessThanOrEqual(10)
  })

  it('is solved by its answer, on the checkpoints', async () => {
    expect(files.map(({ component }) => component)).toContain(chapter.id)
    expect(await playOnCheckpoints(answer)).toEqual({ isDone: true, failed: [] })
  })

  if (!sampledLessons.includes(lesson)) return

  it.each([...right.keys()])('is solved by the right answer %i of another shape', async (at) => {
    expect(right.length).toBeGreaterThanOrEqual(2)
    expect(await playOnCheckpoints(right[at]!)).toEqual({ isDone: true, failed: [] })
  })

  it('is not solved by doing nothing', async () => {
    expect(await playOnCheckpoints([])).toMatchObject({ isDone: false, failed: [] })
  })

  it.each(wrong)('refuses a wrong answer with: %s', async (why, actions) => {
    const missing = typeof why === 'string' ? expect.stringContaining(why) : expect.stringMatching(why)
    expect(await playOnCheckpoints(actions)).toEqual({ isDone: false, failed: [], missing })
  })

  it('is solved by its answer on components of other designs, unless it needs more than their steps do', async () => {
    const components = chapters.filter(({ part }) => part <= chapter.part).map((each) => each.id as ComponentName)
    const files = await Promise.all(components.map(otherDesign))
    const missing = BEYOND_OTHER_DESIGNS[id]
    expect(await play(id, answer, files, cluster)).toEqual({ isDone: missing === undefined, failed: [], missing })
  })

  // The faults are made for the small cluster: a big one waits for five minutes before it gives a node up.
  it('has commands and manifests that work on the big cluster', async () => {
    const actions = answer.filter((action) => action !== BEGIN)
    const played = await play(id, actions, [], { small: false, leaderElection: false })
    expect(played).toMatchObject({ isDone: actions.length === answer.length, failed: [] })
  })

  if (lesson.before) {
    it('is not solved by its answer on the code of before', async () => {
      const files = await load([checkpointFile(root, chapter, lesson.before!.checkpoint)!])
      expect(await play(id, answer, files, cluster)).toMatchObject({ isDone: false, failed: [] })
    })
  }
})

it('keeps a failed goal open, with the same words, when the visits of that time are forgotten', async () => {
  const shop = await openShop({ exercise: EXERCISES['shop-readiness']!, files: [] })
  await playAnswer(shop, [`kubectl set image deployment/shop shop=${shopImage(2)}`])
  const { missing } = shop
  expect(missing).toContain('were lost during the release')
  await shop.pass(21 * 60_000)
  expect(shop.customers.since(0).every(({ ok }) => ok)).toBe(true)
  expect(shop).toMatchObject({ isDone: false, halt: undefined, missing })
})

describe.each(chapters.filter(({ part }) => part === 1))('a half-finished file of the chapter $id', (chapter) => {
  const first = chapter.lessons.findIndex(({ id }) => id === COMPONENTS[chapter.id as ComponentName].from)
  it.each(chapter.lessons.slice(first))('carries a shop after $name', async ({ id }) => {
    const files = await load([checkpointFile(root, chapter, id)!])
    expect(await play('shop-open', EXERCISES['shop-open']!.answer, files, {})).toEqual({ isDone: true, failed: [] })
  })
})

it("ends part one with the manifest that stands in for the learner's, but for its replicas", () => {
  const ours = readFileSync(join(root, 'kit/examples/shop/shop.yaml'), 'utf8').replace(/^#.*\n/, '')
  expect(EXERCISES['shop-bad-day']!.answer).toContainEqual({ manifest: ours.replace('replicas: 3', 'replicas: 6') })
})

async function play(id: string, actions: readonly Action[], files: readonly OwnFile[], cluster: ClusterOptions) {
  const shop = await openShop({ exercise: EXERCISES[id]!, files, cluster })
  const commands = await playAnswer(shop, actions)
  const failed = [
    ...commands.filter(({ exitCode }) => exitCode !== 0).map(({ command, printed }) => `${command}: ${printed}`),
    ...[shop.halt?.reason, shop.observed.mistake?.text].filter(Boolean),
  ]
  return { isDone: shop.isDone, failed, ...(!shop.isDone && { missing: shop.missing }) }
}

/** The files of a learner who has passed all lessons before this one. */
function checkpointsAt(chapter: Chapter, { after }: ShopLesson): ComponentFile[] {
  const all = chapters.flatMap((each) => each.lessons.map(({ id }) => id))
  const last = after === chapter.id ? chapter.lessons.at(-1)!.id : after
  const passed = all.slice(0, all.indexOf(last) + 1)
  const records = Object.fromEntries(passed.map((id) => [id, lessonRecordOf({ passed: true })]))
  return filesToRun(chapters, chapter, records, (each) => {
    const reached = each.lessons.findLast(({ id }) => id in records)
    return checkpointFile(root, each, reached?.id)?.text
  })
}

async function otherDesign(component: ComponentName): Promise<OwnFile> {
  return { component, exports: await import(`#tests/small/other-${component}.ts`), linesIn: () => [] }
}
