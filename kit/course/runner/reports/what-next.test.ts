import { describe, expect, it } from 'vitest'
import { readCatalog } from '../../catalog.ts'
import { coreSteps, labAfter, wholeComponentOf } from '../../core.ts'
import { createPaint } from '../../terminal/paint.ts'
import { endOfCore, endOfStep, restOfLab } from './what-next.ts'

const paint = createPaint(false)
const labs = readCatalog()

describe.each(labs)('lab $number', (lab) => {
  const core = coreSteps(lab)

  it('names its core and the time after its first task, and offers the whole component', () => {
    const text = restOfLab(lab, paint).join('\n')
    expect(text).toMatch(new RegExp(`${lab.core.steps.join(', ')}. We estimate about [\\d.]+ hours`))
    expect(text).toContain(`npm run lab ${wholeComponentOf(lab)!.id} `)
  })

  it('leads from each step of the core to the one that is open', () => {
    for (const [index, next] of core.slice(1).entries()) {
      expect(endOfStep(lab, core[index]!, next, paint, false).join('\n')).toContain(`Next: npm run lab ${next.id} `)
    }
    expect(endOfStep(lab, core.at(-1)!, core[0], paint, true).join('\n')).toContain(`npm run lab ${core[0]!.id} `)
  })

  it('ends its core with what one has built, the command that runs it, and what comes next', () => {
    const lines = endOfCore(lab, labAfter(labs, lab), paint, 76)
    const text = lines.join(' ')
    expect(text).toContain(lab.core.built)
    expect(text).toContain(`npm start -- --mine ${lab.number}`)
    expect(/Next +npm run lab (\d)/.exec(text)?.[1]).toBe({ 3: '4', 4: '5', 5: '6', 6: '2', 2: '1' }[lab.number])
    expect(text).toContain('other steps')
    expect(lines.filter((line) => line.length > 78)).toEqual([])
  })
})
