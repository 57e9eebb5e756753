import { expect, it } from 'vitest'
import { LoadedLab } from './loaded-lab.ts'

it('is wrong from the first mistake on, whatever comes later', async () => {
  const code = new LoadedLab()
  const save = new AbortController()
  await code.follow(async (onMistake) => {
    expect(code.verdict).toBe('testing')
    onMistake()
    return 'untestable'
  }, save.signal)
  save.abort()
  expect(code.verdict).toBe('wrong')
})

it('is untested again if a save has ended its tests', async () => {
  const code = new LoadedLab()
  const save = new AbortController()
  await code.follow(async () => {
    save.abort()
    return 'right'
  }, save.signal)
  expect(code.verdict).toBe('untested')
})

it('cannot be tested if its tests have crashed, until the next save', async () => {
  const code = new LoadedLab()
  const save = new AbortController()
  await code.follow(() => Promise.reject(new Error('no process')), save.signal)
  expect(code.verdict).toBe('untestable')
  save.abort()
  expect(code.verdict).toBe('untested')
})
