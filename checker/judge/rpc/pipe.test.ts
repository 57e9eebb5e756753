import { rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { expect, it } from 'vitest'
import { skipWithout } from '#testing/tools.ts'
import { makePipes, openPipe, sendAnswer } from './pipe.ts'

const NEEDS_PIPES = skipWithout(process.platform === 'win32' ? ['the named pipes of Unix'] : [])

it('answers a judge, but does not wait for one that has ended', NEEDS_PIPES, ({ onTestFinished }) => {
  const folder = makePipes(tmpdir())
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const judge = openPipe(folder, 'judge')
  sendAnswer(folder, 'in time\n')
  expect(judge.receive()).toBe('in time')
  judge.close()
  expect(() => sendAnswer(folder, 'too late\n')).toThrow('EPIPE')
})

it('does not let a submission wait for a judge that has ended already', NEEDS_PIPES, ({ onTestFinished }) => {
  const folder = makePipes(tmpdir())
  onTestFinished(() => rmSync(folder, { recursive: true }))
  openPipe(folder, 'judge').close()
  const submission = openPipe(folder, 'submission')
  onTestFinished(() => submission.close())
  expect(submission.receive()).toBeUndefined()
})
