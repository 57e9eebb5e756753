import { expect, it } from 'vitest'
import { readChapters } from '../read-chapters.ts'
import { lessonRecordOf } from '../record.ts'
import { stopsOf } from '../stops.ts'
import { filesToSeat } from './shop-lesson.ts'

const chapters = readChapters()

function seatsOf(passed: readonly string[], written: readonly string[], current = 'deployments'): string[] {
  const records = Object.fromEntries(passed.map((id) => [id, lessonRecordOf({ passed: true })]))
  const files = filesToSeat(chapters, chapters.find(({ id }) => id === current)!, records, ({ id }) =>
    written.includes(id) ? 'code' : undefined,
  )
  return files.map(({ seat }) => seat)
}

it('lets a file take over from the lesson on at which it can carry a shop', () => {
  const written = ['scheduler', 'controllers']
  expect(seatsOf(['scheduler-1', 'controllers-1'], written)).toEqual([])
  expect(seatsOf(['scheduler-2', 'controllers-6'], written)).toEqual(['scheduler'])
  expect(seatsOf(['scheduler-9', 'controllers-7'], written)).toEqual(written)
})

it('seats the file of a later chapter only if it is finished', () => {
  expect(seatsOf(['controllers-7'], ['controllers'], 'scheduler')).toEqual([])
  expect(seatsOf(['controllers-12'], ['controllers'], 'scheduler')).toEqual(['controllers'])
})

it('seats a file that was written as a step of its lab, without any lesson', () => {
  expect(seatsOf([], ['kubelet'])).toEqual(['kubelet'])
})

it('seats the files of part two only in part two', () => {
  expect(seatsOf(['etcd-12'], ['etcd'])).toEqual([])
  expect(seatsOf(['etcd-12'], ['etcd'], 'etcd')).toEqual(['etcd'])
})

it('has the shop open within ten minutes, as the third lesson', () => {
  const [first, second, third] = stopsOf(chapters[0]!)
  expect(third!.id).toBe('shop-open')
  expect(first!.minutes + second!.minutes).toBeLessThan(10)
})
