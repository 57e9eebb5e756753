import { expect, it } from 'vitest'
import type { FigureDemo } from '#testing/demo.ts'
import { figureLines } from './figure-lines.ts'
import { recordDemo } from './record-demo.ts'

it('keeps two spaces between the cells of a table, however full they are', async () => {
  const lengths = [18, 19, 20, 21, 22]
  const demo: FigureDemo = {
    about: '',
    lanes: ['A', 'B', 'C'],
    tests: [],
    play(show) {
      for (const length of lengths) show({ cells: [`a ${'b'.repeat(length)}`, 'next', 'last'] })
      return 'The end.'
    },
  }
  const { figures } = await recordDemo({ demo })
  expect(figureLines(figures.demo!).filter((line) => line.includes('  next'))).toHaveLength(lengths.length)
})
