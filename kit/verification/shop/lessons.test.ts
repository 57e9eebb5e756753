/**
 * The gate of the shop lessons. Each is played with the checkpoints that a learner has by then, with components of other
 * designs, and on the big cluster.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { Chapter } from '#course/lessons/lesson.ts'
import { createLoader } from '#course/lessons/load-in-node.ts'
import { readChapters } from '#course/lessons/read-chapters.ts'
import { lessonRecordOf } from '#course/lessons/record.ts'
import { checkpointToSeat } from '#course/lessons/shop/checkpoint-to-seat.ts'
import { loadToSeat } from '#course/lessons/shop/load-to-seat.ts'
import { filesToSeat, type ShopLesson } from '#course/lessons/shop/shop-lesson.ts'
import { stopsOf } from '#course/lessons/stops.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { BEGIN, type Step } from '#shop/exercise.ts'
import { EXERCISES } from '#shop/exercises/list.ts'
import type { OwnFile } from '#shop/own-files.ts'
import { openShop, playAnswer } from '#shop/play-steps.ts'
import { SEATS, type SeatName } from '#shop/seats.ts'
import type { FileToSeat } from '#shop/serve-shop.ts'
import type { ClusterOptions } from '#simulation/parts.ts'

/** Step 3.13 does not demand spreading, and the other scheduler fills one node first. The lesson then offers ours. */
const BEYOND_OTHER_DESIGNS: Readonly<Record<string, string>> = {
  'shop-night': 'When the node died, the shop served nobody.',
}

const chapters = readChapters(root)
const lessons = chapters.flatMap((chapter) => chapter.shop.map((lesson) => ({ ...lesson, chapter })))
const load = (files: readonly FileToSeat[]) =>
  Promise.all(files.map((file) => loadToSeat(file, createLoader(root, file.path))))

it('each exercise has a place in the course, in the order of its list', () => {
  const inOrder = chapters.flatMap(stopsOf).filter(({ kind }) => kind === 'shop')
  expect(inOrder.map(({ id }) => id)).toEqual(Object.keys(EXERCISES))
})

describe.each(lessons)('$id', (lesson) => {
  const { id, chapter } = lesson
  const { answer, wrongAnswer } = EXERCISES[id]!
  const cluster: ClusterOptions = { etcd: chapter.part === 2 ? 'raft' : 'quick' }

  it('has a hint, and takes 5 to 10 minutes', () => {
    expect(lesson.hints).not.toEqual([])
    expect(lesson.minutes).toBeGreaterThanOrEqual(5)
    expect(lesson.minutes).toBeLessThanOrEqual(10)
  })

  it('is solved by its answer, on the checkpoints', async () => {
    const files = checkpointsAt(chapter, lesson)
    expect(files.map(({ seat }) => seat)).toContain(chapter.id)
    expect(await play(id, answer, await load(files), cluster)).toEqual({ isDone: true, failed: [] })
  })

  it('is not solved by doing nothing, or by a plausible wrong answer', async () => {
    const files = await load(checkpointsAt(chapter, lesson))
    expect(await play(id, [], files, cluster)).toMatchObject({ isDone: false, failed: [] })
    expect(await play(id, wrongAnswer, files, cluster)).toMatchObject({ isDone: false, failed: [] })
  })

  it('is solved by its answer on components of other designs, unless it needs more than their steps do', async () => {
    const seats = chapters.filter(({ part }) => part <= chapter.part).map((each) => each.id as SeatName)
    const files = await Promise.all(seats.map(otherDesign))
    const missing = BEYOND_OTHER_DESIGNS[id]
    expect(await play(id, answer, files, cluster)).toEqual({ isDone: missing === undefined, failed: [], missing })
  })

  // The troubles are made for the small cluster: a big one waits for five minutes before it gives a node up.
  it('has commands and manifests that work on the big cluster', async () => {
    const steps = answer.filter((step) => step !== BEGIN)
    const played = await play(id, steps, [], { small: false, leaderElection: false })
    expect(played).toMatchObject({ isDone: steps.length === answer.length, failed: [] })
  })

  if (lesson.before) {
    it('is not solved by its answer on the code of before', async () => {
      const files = await load([checkpointToSeat(root, chapter, lesson.before!.checkpoint)!])
      expect(await play(id, answer, files, cluster)).toMatchObject({ isDone: false, failed: [] })
    })
  }
})

describe.each(chapters.filter(({ part }) => part === 1))('a half-finished file of the chapter $id', (chapter) => {
  const first = chapter.lessons.findIndex(({ id }) => id === SEATS[chapter.id as SeatName].from)
  it.each(chapter.lessons.slice(first))('carries a shop after $name', async ({ id }) => {
    const files = await load([checkpointToSeat(root, chapter, id)!])
    expect(await play('shop-open', EXERCISES['shop-open']!.answer, files, {})).toEqual({ isDone: true, failed: [] })
  })
})

it("ends part one with the manifest that stands in for the learner's, but for its replicas", () => {
  const ours = readFileSync(join(root, 'kit/examples/shop/shop.yaml'), 'utf8').replace(/^#.*\n/, '')
  expect(EXERCISES['shop-bad-day']!.answer).toContainEqual({ manifest: ours.replace('replicas: 3', 'replicas: 6') })
})

async function play(id: string, steps: readonly Step[], files: readonly OwnFile[], cluster: ClusterOptions) {
  const shop = await openShop({ exercise: EXERCISES[id]!, files, cluster })
  const commands = await playAnswer(shop, steps)
  const failed = [
    ...commands.filter(({ exitCode }) => exitCode !== 0).map(({ command, printed }) => `${command}: ${printed}`),
    ...[shop.halt?.reason, shop.observed.mistake?.text].filter(Boolean),
  ]
  return { isDone: shop.isDone, failed, ...(!shop.isDone && { missing: shop.missing }) }
}

/** The files of a learner who has passed all lessons before this one. */
function checkpointsAt(chapter: Chapter, { after }: ShopLesson): FileToSeat[] {
  const all = chapters.flatMap((each) => each.lessons.map(({ id }) => id))
  const last = after === chapter.id ? chapter.lessons.at(-1)!.id : after
  const passed = all.slice(0, all.indexOf(last) + 1)
  const records = Object.fromEntries(passed.map((id) => [id, lessonRecordOf({ passed: true })]))
  return filesToSeat(chapters, chapter, records, (each) => {
    const reached = each.lessons.findLast(({ id }) => id in records)
    return checkpointToSeat(root, each, reached?.id)?.text
  })
}

async function otherDesign(seat: SeatName): Promise<OwnFile> {
  return { seat, exports: await import(`#verification/small/other-${seat}.ts`), linesIn: () => [] }
}
