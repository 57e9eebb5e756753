import { expect, it } from 'vitest'
import { type BuildFailure, bundle } from '#loading/bundle.mjs'
import { withThrowingAssignments } from './constant-assignments.ts'

const build = (contents: string) => bundle({ runsIn: 'node', stdin: { contents, loader: 'ts' } })

it('lets an assignment to a constant fail only when it runs', async () => {
  const source = "const größe = 1\r\nif (how === 'ä') größe *= 2; else if (how === 'ö') größe++\nout.push(größe)"
  const { errors } = (await build(source).catch((error) => error)) as BuildFailure
  const { text } = await build(withThrowingAssignments(source, errors))
  const run = new Function('how', `'use strict'; const out = []; ${text}; return out`)
  expect(run('neither')).toEqual([1])
  expect(() => run('ä')).toThrow(TypeError)
  expect(() => run('ö')).toThrow(TypeError)
})
