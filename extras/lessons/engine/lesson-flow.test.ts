import { describe, expect, it } from 'vitest'
import type { Chapter, Lesson } from './lesson.ts'
import type { ChapterWithCode } from './lesson-file.ts'
import { LessonFlow } from './lesson-flow.ts'
import { type Played, passesStep } from './played.ts'
import { isFinished } from './progress.ts'
import { readChapters } from './read-chapters.ts'
import { type LessonRecord, lessonRecordOf } from './record.ts'

const question = { text: 'Why?', answers: [{ text: 'One.' }, { text: 'Two.' }], right: 0 }
const lessons = [1, 2, 3, 4, 5].map(
  (number) => ({ id: `a-${number}`, name: `a-${number}`, number, kind: 'write', question }) as unknown as Lesson,
)
const HELPER = { name: 'helper', text: 'function helper() {}', above: [] }
const data: ChapterWithCode = {
  chapter: { lessons } as unknown as Chapter,
  stub: 'stub',
  checkpoints: [0, 1, 2, 3, 4, 5].map((each) => `checkpoint ${each}`),
  hunts: {},
  given: { 'a-5': [HELPER] },
}

/** A text passes the lessons up to the number in it. */
function learnerWith(text: string, passed: readonly string[] = [], chapter = data) {
  const records: Record<string, LessonRecord> = {}
  for (const id of passed) records[id] = lessonRecordOf({ passed: true })
  const state = { text, records }
  const place = {
    text: () => state.text,
    replace(next: string) {
      state.text = next
    },
    readRecords: () => records,
    changeRecord(id: string, change: Partial<LessonRecord>) {
      records[id] = lessonRecordOf({ ...records[id], ...change })
    },
  }
  const open = (number: number) =>
    new LessonFlow(chapter, lessons[number - 1]!, place, async (played) => {
      const failure = Number(/\d/.exec(played)?.[0]) >= number ? undefined : { message: '' }
      return { run: { title: 'another scene', failure }, source: { text: played } } as Played
    })
  return { state, open }
}

it.each([
  [1, 'stub', [], 'start'],
  [1, 'own work', [], 'start'],
  [2, 'own work', ['a-1'], undefined],
  [4, 'own work', ['a-1'], 'start'],
  [4, 'checkpoint 1', ['a-1'], 'start'],
  [1, 'checkpoint 5', [], 'start'],
  [1, 'checkpoint 3', ['a-3'], undefined],
  [1, 'own work', ['a-3'], undefined],
  [5, 'own work', ['a-4'], 'given'],
  [5, 'own work\nconst helper = 1', ['a-4'], undefined],
])('lesson %i with %j, after %j, offers: %s', (number, text, passed, expected) => {
  expect(learnerWith(text, passed).open(number).file.offer()?.kind).toBe(expected)
})

describe('a look at a lesson', () => {
  it.each(['stub', 'checkpoint 1', 'checkpoint 5', 'own work'])('changes neither %s nor the record', async (text) => {
    const { state, open } = learnerWith(text)
    for (const number of [2, 4]) await open(number).playOpening(false)
    expect(state).toEqual({ text, records: {} })
  })

  it('leaves no later checkpoint behind that passes an earlier lesson by itself', async () => {
    const { state, open } = learnerWith('checkpoint 1', ['a-1'])
    open(4).file.offer()!.accept()
    expect(state.records['a-3']).toMatchObject({ tookCheckpoint: true, passed: false })
    const flow = open(2)
    flow.answer(0)
    await flow.playOpening(true)
    expect([flow.record().passed, flow.file.offer()?.label]).toEqual([false, 'Take the checkpoint of lesson 1'])
    await flow.run()
    expect(flow.record()).toMatchObject({ passed: true, tookCheckpoint: true })
  })
})

it('adds given code when the learner begins, says so, and takes it back', async () => {
  const { state, open } = learnerWith('own work 4', ['a-4'])
  const { change } = await open(5).playOpening(true)
  expect([state.text, change?.sentence]).toEqual([
    `own work 4\n\n${HELPER.text}\n`,
    expect.stringContaining('`helper`'),
  ])
  change!.undo()
  expect(state.text).toBe('own work 4')
})

it('adds nothing to a file that passes already', async () => {
  const { state, open } = learnerWith('own work 5', ['a-4'])
  await open(5).playOpening(true)
  expect([state.text, state.records['a-5']?.passed]).toEqual(['own work 5', true])
})

it('tells somebody who has answered and watched from somebody who has passed', async () => {
  const flow = learnerWith('stub').open(2)
  flow.answer(1)
  await flow.play('after')
  expect(flow.record()).toMatchObject({ watched: true, passed: false })
})

it('asks nothing in a lesson that is passed', () => {
  const { open } = learnerWith('own work', ['a-1'])
  expect([open(1).asksQuestion(), open(2).asksQuestion()]).toEqual([false, true])
})

it('lets the step pass if the last lesson fails only in a scene that the step lacks', () => {
  const last = { ...lessons[4]!, alsoPasses: ['only in the lesson'] }
  const failureIn = (title: string) => ({ run: { title, failure: { message: '' } } }) as unknown as Played
  expect(passesStep(last, failureIn('only in the lesson'))).toBe(true)
  expect(passesStep(last, failureIn('in the step'))).toBe(false)
})

it('sends a beginner to lesson 1 in an edition without checkpoints', () => {
  const { open } = learnerWith('stub', [], { ...data, checkpoints: ['checkpoint 0'] })
  expect([open(1).file.obstacle(), open(3).file.obstacle()]).toEqual([undefined, expect.stringContaining('lesson 1')])
})

it.each(readChapters())(
  'the chapter $id is still finished for somebody who has passed its released lessons',
  (chapter) => {
    const released = chapter.lessons.filter(({ id }) => /-\d+$/.test(id))
    const records = released.map(({ id }) => [id, lessonRecordOf({ passed: true, tookCheckpoint: true })])
    expect(isFinished(chapter, Object.fromEntries(records))).toBe(true)
  },
)
