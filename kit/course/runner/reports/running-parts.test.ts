import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readForTrial } from '../parts/solution-files.ts'
import { idleParts } from './running-parts.ts'

it('says what a function waits for, even if other code could call it', () => {
  const file = 'labs/03-scheduler/src/filters/ports.ts'
  const text = `export function hasFreePorts() { throw new NotImplemented('3.3', 'hasFreePorts', '', '') }`
  const notesWith = (functions: string[]) => idleParts([file], functions, new Map([[file, text]])).notes
  expect(notesWith([])).toEqual(['Your portsCollide runs once hasFreePorts is written.'])
  expect(notesWith([`${file}:portsCollide`])).toEqual([expect.stringContaining('runs once hasFreePorts is written.')])
})

it('judges the text that was bundled, and not the one on the disk', () => {
  const file = 'labs/03-scheduler/src/queue.ts'
  const solution = readForTrial(repositoryRoot, 'solutions/03-scheduler/queue.ts')
  const unfinished = `export class SchedulingQueue { pop() { throw new NotImplemented('3.1', 'SchedulingQueue.pop', '', '') } }`
  const notesOf = (text: string) => idleParts([file], [`${file}:backoffMs`], new Map([[file, text]])).notes
  expect(notesOf(unfinished)).toContain('Your SchedulingQueue runs once pop is written.')
  expect(notesOf(solution)).toContain('Nothing in this cluster calls your SchedulingQueue.')
})
