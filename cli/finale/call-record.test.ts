import { expect, it } from 'vitest'
import { CallRecord } from './call-record.ts'

const inQueue = (symbol: string) => ({ program: 'kube-scheduler', name: `labs/03-scheduler/src/queue.ts:${symbol}` })

it('names the functions of an act, the idlest first, and none that learners do not write', () => {
  const record = new CallRecord()
  record.add(inQueue('SchedulingQueue.add'), 1_000)
  record.add(inQueue('SchedulingQueue.moveAll'), 2_000)
  record.add(inQueue('SchedulingQueue.pop'), 9_000)
  record.beginAct()
  for (const symbol of ['SchedulingQueue.pop', 'SchedulingQueue.add', 'aHelper', 'backoffMs', 'SchedulingQueue.add']) {
    record.add(inQueue(symbol), 10_000)
  }
  expect([...record.calledInAct()]).toEqual([
    ['kube-scheduler', ['backoffMs', 'SchedulingQueue.add', 'SchedulingQueue.pop']],
  ])
  expect(record.count).toBe(4)
})
