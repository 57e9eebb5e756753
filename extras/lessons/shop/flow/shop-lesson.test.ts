import { expect, it } from 'vitest'
import { readChapters } from '../../engine/read-chapters.ts'
import { lessonRecordOf } from '../../engine/record.ts'
import { stopsOf } from '../../engine/stops.ts'
import { filesToRun } from './shop-lesson.ts'

const chapters = readChapters()

function componentsOf(passed: readonly string[], written: readonly string[], current = 'deployments'): string[] {
  const records = Object.fromEntries(passed.map((id) => [id, lessonRecordOf({ passed: true })]))
  const files = filesToRun(chapters, chapters.find(({ id }) => id === current)!, records, ({ id }) =>
    written.includes(id) ? 'code' : undefined,
  )
  return files.map(({ component }) => component)
}

it('lets a file take over from the lesson on at which it can carry a shop', () => {
  const written = ['scheduler', 'controllers']
  expect(componentsOf(['scheduler-1', 'controllers-1'], written)).toEqual([])
  expect(componentsOf(['scheduler-2', 'controllers-6'], written)).toEqual(['scheduler'])
  expect(componentsOf(['scheduler-9', 'controllers-7'], written)).toEqual(written)
})

it('runs the file of a later chapter only if it is finished', () => {
  expect(componentsOf(['controllers-7'], ['controllers'], 'scheduler')).toEqual([])
  expect(componentsOf(['controllers-12'], ['controllers'], 'scheduler')).toEqual(['controllers'])
})

it('runs a file that was written as a step of its lab, without any lesson', () => {
  expect(componentsOf([], ['kubelet'])).toEqual(['kubelet'])
})

it('runs the files of part two only in part two', () => {
  expect(componentsOf(['etcd-12'], ['etcd'])).toEqual([])
  expect(componentsOf(['etcd-12'], ['etcd'], 'etcd')).toEqual(['etcd'])
})

it('has the shop open within ten minutes, as the third lesson', () => {
  const [first, second, third] = stopsOf(chapters[0]!)
  expect(third!.id).toBe('shop-open')
  expect(first!.minutes + second!.minutes).toBeLessThan(10)
})
