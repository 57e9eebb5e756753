import { describe, expect, it, vi } from 'vitest'
import { WAYS_IN } from '#loading/ways-in.mjs'
import { stripAnsi } from '#terminal/layout.ts'
import { type Lab, readCatalog, type Step } from '../../catalog.ts'
import type { StepOutcome, StepStatus } from '../outcomes/outcome.ts'
import { hasPassedExam, hasPlayedFinale } from './finale-record.ts'
import { chooseNext, progressOf } from './next-step.ts'
import { printOverview } from './overview.ts'

vi.mock('./finale-record.ts', () => ({ hasPlayedFinale: vi.fn(() => false), hasPassedExam: vi.fn(() => false) }))

/** One lab whose steps have these statuses; the last step is an extension. */
function outcomesOf(number: number, ...statuses: StepStatus[]): StepOutcome[] {
  const steps = statuses.map((_, index): Step => {
    const id = `${number}.${index + 1}`
    return { id, title: id, points: 1, star: index === statuses.length - 1, files: [], tests: [], hints: [] }
  })
  const lab: Lab = {
    number,
    name: `0${number}`,
    title: '',
    steps,
    core: { steps: steps.slice(0, -1).map(({ id }) => id), built: '' },
  }
  return steps.map((step, index) => ({ lab, step, status: statuses[index]!, tests: [], parts: [] }))
}

describe('the next command in the overview', () => {
  it.each<[string, StepOutcome[][], string | undefined]>([
    ['the very first step, when nothing is begun', [outcomesOf(1, 'not begun', 'not begun')], '1.1'],
    [
      'the first open step of a lab that is begun, not of one before it',
      [outcomesOf(1, 'not begun', 'not begun'), outcomesOf(3, 'passed', 'wrong', 'not begun')],
      '3.2',
    ],
    [
      'the lab after one that is finished but for its extensions',
      [outcomesOf(3, 'passed', 'not begun'), outcomesOf(4, 'not begun', 'not begun')],
      '4.1',
    ],
    ['a step that is begun, and not the one before it', [outcomesOf(3, 'not begun', 'begun', 'not begun')], '3.2'],
    [
      'an optional step that is begun, and not one that is untouched',
      [outcomesOf(3, 'passed', 'not begun'), outcomesOf(4, 'passed', 'begun')],
      '4.2',
    ],
    ['the rest of a core, and not an optional step of its lab', [outcomesOf(3, 'passed', 'not begun', 'begun')], '3.2'],
    ['nothing, when every step passes', [outcomesOf(1, 'passed', 'passed')], undefined],
  ])('%s', (_, labs, expected) => {
    expect(chooseNext(labs.flat().map(progressOf))?.step.id).toBe(expected)
  })

  it("stays in the lab that one works in, if one has only done the README's first task elsewhere", () => {
    const tried = outcomesOf(3, 'begun', 'not begun').map((each) => ({ ...progressOf(each), hasOnlyFirstTask: true }))
    const nextWith = (...statuses: StepStatus[]) =>
      chooseNext([...tried, ...outcomesOf(1, ...statuses).map(progressOf)])?.step.id
    expect(nextWith('passed', 'not begun', 'not begun')).toBe('1.2')
    expect(nextWith('not begun', 'not begun', 'not begun')).toBe('3.1')
  })
})

describe('the overview', () => {
  function overviewWith(...passed: string[]): string {
    const labs = readCatalog()
    const outcomes = labs.flatMap((lab) =>
      lab.steps.map((step): StepOutcome => {
        const status = passed.includes(step.id) ? 'passed' : 'not begun'
        return { lab, step, status, tests: [], parts: [] }
      }),
    )
    const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
    printOverview('.', labs, outcomes, { places: new Map(), hasLessons: true, offers: [] })
    const text = write.mock.calls.map(([each]) => each).join('')
    write.mockRestore()
    return stripAnsi(text)
  }

  it('fits on a screen for a newcomer, with the labs in our order, and the two ways in', () => {
    const text = overviewWith()
    expect(text.split('\n').length).toBeLessThan(24)
    expect(text.match(/(?<=Lab )\d/g)?.join('')).toBe('345621')
    for (const way of WAYS_IN) expect(text).toContain(way)
    expect(text).not.toContain('★')
    expect(text).toMatch(/A small Deployment controller +npm run lab 4\.20 +0 of 15 points/)
  })

  it('lists the steps only of what is begun', () => {
    const text = overviewWith('3.1', '4.20')
    expect(text).toContain('○ 3.2 ')
    expect(text).toContain('✔ 4.20 ')
    expect(text).not.toContain('○ 4.1 ')
    expect(text).toMatch(/Next +npm run lab 3\.3/)
  })

  it('counts the core steps first, leads through them, and has one line for the optional steps', () => {
    const begun = overviewWith('3.1', '3.2', '3.3')
    expect(begun).toMatch(/^\s*3 of 22 core steps\n.*Next +npm run lab 3\.7/s)
    const finished = overviewWith('3.1', '3.2', '3.3', '3.7', '3.5')
    expect(finished).toMatch(/✔ 3\.5 .*\n +Optional: 3\.4, 3\.6, 3\.8 to 3\.12\n/)
    expect(finished).toMatch(/Next +npm run lab 4\.3/)
  })

  it('names the functions that pass in its first line', () => {
    const [lab] = readCatalog().filter(({ number }) => number === 3)
    const step = lab!.steps.find(({ id }) => id === '3.3')!
    const parts = ['fitsResources', 'portsCollide'].map((symbol) => ({
      symbol,
      file: '',
      line: 1,
      task: '',
      written: true,
    }))
    const begun: StepOutcome = { lab: lab!, step, status: 'begun', tests: [], parts, confirmed: [parts[0]!] }
    const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
    printOverview('.', [lab!], [begun], { places: new Map(), hasLessons: true, offers: [] })
    const text = stripAnsi(String(write.mock.calls[0]![0]))
    write.mockRestore()
    expect(text).toMatch(/^\s*0 of 1 core steps · 1 function passes: fitsResources\n/)
  })

  it('says first that all cores are finished, and leads to the finale', () => {
    const text = overviewWith(...readCatalog().flatMap(({ core }) => core.steps))
    expect(text).toMatch(/^\s*You have finished all six cores\. That is 22 of 22 core steps\./)
    expect(text).toMatch(/Next +npm run finale -- --labs .*\n +Or +npm run lab 3\.4 .*\(optional\)/)
  })

  it('leads on after the finale', () => {
    vi.mocked(hasPlayedFinale).mockReturnValueOnce(true).mockReturnValueOnce(true)
    const cores = overviewWith(...readCatalog().flatMap(({ core }) => core.steps))
    expect(cores).toMatch(/Next +npm run lab 3\.4 .*Again +npm run finale -- --labs/s)
    const all = overviewWith(...readCatalog().flatMap(({ steps }) => steps.map(({ id }) => id)))
    expect(all).toMatch(/Next +npm run guide epilogue/)
  })

  it('leads through all empty files to the examination and then to the finale, once one of them is begun', () => {
    const way = ['3.13', '4.18', '4.20', '6.14', '5.15', '2.19', '1.14', '1.15']
    const nextAfter = (...passed: string[]) =>
      /Next +npm run (lab \S+|finale(?: -- --exam)?)/.exec(overviewWith(...passed))?.[1]
    const offers = way.map((_, index) => nextAfter(...way.slice(0, index + 1)))
    expect(offers).toEqual([...way.slice(1).map((id) => `lab ${id}`), 'finale -- --exam'])
    vi.mocked(hasPassedExam).mockReturnValueOnce(true)
    expect(nextAfter(...way)).toBe('finale')
    expect(nextAfter('1.15')).toBe('lab 3.13')
  })

  it('offers the next empty file beside the next core step, if both ways are begun', () => {
    expect(overviewWith('3.3', '3.13')).toMatch(/Next +npm run lab 3\.2 .*Or +npm run lab 4\.18 /s)
  })
})
