/** What the checker tells about lessons: the highest one, the records, partial credit and the class page. */
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { pack } from 'tar-stream'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { finalGrade } from '../../../checker/grade/final-grade.ts'
import { merge } from '../../../checker/grade/merge.ts'
import { receive } from '../../../checker/intake/deliveries.ts'
import { MAX_RECORD_BYTES } from '../../../checker/intake/submitted-record.ts'
import { zipOf } from '../../../checker/intake/zip-of.ts'
import type { SubmissionGrade } from '../../../checker/shared/results.ts'
import type { Lesson } from '../engine/lesson.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { answerRecord, type LessonRecord, lessonRecordOf, RECORD_FILE, recordText } from '../engine/record.ts'
import { highestLesson } from './highest-lesson.ts'
import { lessonsSection } from './lessons-section.ts'
import { LESSON_RECORD, lessonRecordsOf } from './submitted-record.ts'
import { createTutorial } from './tutorial.ts'

const recordOf = (fields: Partial<LessonRecord>, id = 'scheduler-1') => ({ [id]: lessonRecordOf(fields) })

describe('the highest lesson', () => {
  // Lesson 3 breaks the scene "b".
  const demands = [['a'], ['b', 'a'], ['c', 'a'], ['d', 'a', 'b', 'c'], ['e']]
  const lessons = demands.map(
    ([scene, ...alsoPasses], at) => ({ number: at + 1, scene, alsoPasses, isLast: at === 4 }) as unknown as Lesson,
  )
  async function judge(known: Record<string, boolean>, passing: string) {
    let played = ''
    const highest = await highestLesson({ lessons }, new Map(Object.entries(known)), async (titles) => {
      played = titles.join('')
      return new Map(titles.map((title) => [title, passing.includes(title)]))
    })
    return { highest, played }
  }

  it('may lie after a lesson that does not pass any more', async () => {
    expect(await judge({}, 'ac')).toEqual({ highest: 3, played: 'abcd' })
  })

  it('needs the scenes of earlier lessons, too', async () => {
    expect((await judge({}, 'bcd')).highest).toBe(0)
  })

  it('is never the last one, which only the step can pass', async () => {
    expect((await judge({}, 'abcde')).highest).toBe(4)
  })

  it('costs no scene that is known, or whose lessons cannot pass', async () => {
    expect(await judge({ a: true, c: false }, 'b')).toEqual({ highest: 2, played: 'b' })
  })
})

describe('a submitted record', () => {
  const code = { path: 'labs/03-scheduler/src/small-scheduler.ts', content: 'export {}' }
  const record = recordOf({ runs: 3, passed: true })
  let place: string
  beforeEach(() => {
    place = mkdtempSync(join(tmpdir(), 'records-'))
  })
  afterEach(() => rmSync(place, { recursive: true, force: true }))

  const zipWith = (content: string) => zipOf([code, { path: RECORD_FILE, content }])
  async function take(name: string, content?: Buffer) {
    if (content) writeFileSync(join(place, name), content)
    const scratch = mkdtempSync(join(place, 'scratch-'))
    const [delivery] = await receive([join(place, name)], { labs: readCatalog(), scratch, recordFile: LESSON_RECORD })
    expect([...(delivery?.work?.keys() ?? [])]).toEqual(['03-scheduler'])
    return { ...delivery!, lessonRecords: lessonRecordsOf(delivery!) }
  }
  const LEFT_OUT = [expect.stringContaining('was left out')]

  it('is found in a zip, a tar, a checkout and a folder of labs', async () => {
    const tar = pack()
    tar.entry({ name: RECORD_FILE }, recordText(record))
    tar.entry({ name: code.path }, code.content)
    tar.finalize()
    writeFiles(join(place, 'ann'), [
      [code.path, code.content],
      [RECORD_FILE, recordText(record)],
    ])
    expect((await take('ann.zip', zipWith(recordText(record)))).lessonRecords).toEqual(record)
    expect((await take('ann.tar', await buffer(tar))).lessonRecords).toEqual(record)
    expect((await take('ann')).lessonRecords).toEqual(record)
    expect((await take('ann/labs')).lessonRecords).toEqual(record)
  })

  it('tells whose a download is', async () => {
    expect((await take('my-labs.zip', zipWith(recordText(record, 'Ann Lee')))).student.id).toBe('Ann Lee')
  })

  it('is merged with those of other uploads', async () => {
    const uploads = [record, recordOf({ runs: 1, hints: 2 })].map((each, at) => ({
      path: `ann/week-${at}.zip`,
      content: zipWith(recordText(each)),
    }))
    const { lessonRecords } = await take('class.zip', zipOf([...uploads, { path: 'bob/notes.txt' }]))
    expect(lessonRecords).toEqual(recordOf({ runs: 3, hints: 2, passed: true }))
  })

  it.each([
    ['cut off', recordText(record).slice(0, 40)],
    ['of another version', '{"version": 2, "lessons": {}}'],
    ['too large', recordText(record) + ' '.repeat(MAX_RECORD_BYTES)],
  ])('costs only itself if it is %s', async (_, text) => {
    const { lessonRecords, remarks } = await take('ann.zip', zipWith(text))
    expect([lessonRecords, remarks]).toEqual([undefined, LEFT_OUT])
  })

  it('costs only itself if its bytes in the zip are damaged', async () => {
    const zip = zipWith(recordText(record))
    const start = zip.indexOf(RECORD_FILE) + RECORD_FILE.length
    expect((await take('ann.zip', zip.fill(0xff, start, start + 20))).remarks).toEqual(LEFT_OUT)
  })

  it('is not read through a link', async () => {
    writeFiles(place, [
      [`ann/${code.path}`, code.content],
      ['other.json', recordText(record)],
    ])
    symlinkSync(join(place, 'other.json'), join(place, 'ann', RECORD_FILE))
    const { lessonRecords, remarks } = await take('ann')
    expect([lessonRecords, remarks]).toEqual([undefined, LEFT_OUT])
  })
})

describe('partial credit', () => {
  const tutorial = createTutorial(repositoryRoot)
  function gradeWith(highest: number): SubmissionGrade {
    const result = { status: 'wrong', passed: 3, total: 4, detail: '', report: '', points: 0, maxPoints: 10 } as const
    const lessons = { highest, count: 16 }
    const step = { step: '3.13', title: 'A small scheduler', star: false, key: '', code: 'same', ...result, lessons }
    const lab = { lab: 3, name: '03-scheduler', title: 'Scheduler', steps: [step], processorMs: 0, judgedApart: true }
    return { id: '104', name: 'Lee', path: '', status: 'graded', points: 0, maxPoints: 10, labs: [lab] }
  }

  it('is the share of the lessons for a chapter', () => {
    expect(finalGrade(gradeWith(4), { partial: 'all', tutorial }).points).toBe(2.5)
  })

  it('is remembered if the same code passes fewer lessons later', () => {
    const [step] = merge(gradeWith(8), gradeWith(4), tutorial).labs[0]!.steps
    expect(step?.earlier).toEqual({ points: 5, isSameCode: true, isPartial: true })
  })
})

describe('the class page', () => {
  const chapters = readChapters()
  const [first] = chapters[0]!.lessons
  const rowsOf = (html: string) =>
    [...html.matchAll(/<tr( class="stuck")?>(<td.*?)<\/tr>/g)].map(([, stuck, cells]) => ({
      isMarked: stuck !== undefined,
      cells: [...cells!.matchAll(/<td[^>]*>(.*?)<\/td>/g)].map(([, cell]) => cell!.replaceAll(/<[^>]+>/g, '')).slice(1),
    }))

  it('has the numbers of each lesson, and marks where the most people are stuck', () => {
    const { right } = first!.question
    const records = [
      {
        ...recordOf({ seconds: 60, runs: 1, ...answerRecord(first!.question, right), passed: true }),
        ...recordOf({}, 'scheduler-2'),
      },
      {
        ...recordOf({ seconds: 240, runs: 2, hints: 2, sawLines: true, passed: true }),
        ...recordOf({}, 'scheduler-2'),
      },
      recordOf({ seconds: 999_999, runs: 90, hints: 1, ...answerRecord(first!.question, right === 0 ? 1 : 0) }),
    ]
    const grade = { labs: [{ steps: [{ step: '3.13', lessons: { highest: 1 } }] }] } as unknown as SubmissionGrade

    const rows = rowsOf(lessonsSection({ chapters, records }, [grade, grade]))

    expect(rows[0]?.cells).toEqual(['3', '2', '0', `4 (${first!.minutes})`, '2', '67 %', '33 %', '0 %', '50 %', '2'])
    expect(rows.flatMap(({ isMarked }, at) => (isMarked ? [at + 1] : []))).toEqual([2])
    expect(rows).toHaveLength(chapters[0]!.lessons.length)
  })

  it('does not take watchers for stuck, or those who began the next lesson from a checkpoint', () => {
    const records = [recordOf({ watched: true }), recordOf({ firstAnswer: 0 }), recordOf({ tookCheckpoint: true })]
    const [row] = rowsOf(lessonsSection({ chapters, records }, []))
    expect([row?.isMarked, row?.cells.slice(0, 3)]).toEqual([false, ['3', '0', '2']])
  })

  it('says nothing about lessons that the kit does not have', () => {
    expect(lessonsSection({ chapters, records: [recordOf({ passed: true }, 'unknown-1')] }, [])).toBe('')
  })
})
