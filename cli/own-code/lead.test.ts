import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import { clusterDirectory } from '#cluster/data/cluster-directory.ts'
import { type Lab, readCatalog, type Step } from '#course/catalog.ts'
import { coreSteps } from '#course/core.ts'
import type { StepOutcome } from '#course/runner/outcomes/outcome.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { prepareVerdicts } from '#course/runner/session/known-verdicts.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { createPaint } from '#terminal/paint.ts'
import { leadAfterSave, leadAtStart } from './lead.ts'
import { describeSuccesses } from './save-verdict.ts'

const paint = createPaint(false)
const labs = readCatalog()
const root = mkdtempSync(join(tmpdir(), 'lead-'))
const directory = clusterDirectory('demo', root)
cpSync(join(repositoryRoot, 'solutions'), join(root, 'solutions'), { recursive: true })
for (const { name } of labs) {
  const isNeeded = (path: string) => !/[/\\](src|tests|given|lessons)$/.test(path)
  cpSync(join(repositoryRoot, 'labs', name), join(root, 'labs', name), { recursive: true, filter: isNeeded })
}
const stubs = new Map(labs.map((lab) => [lab, generateStubTree(root, lab.name).files]))

beforeEach(() => {
  rmSync(join(root, '.lab'), { recursive: true, force: true })
  for (const [lab, files] of stubs) writeFiles(join(root, 'labs', lab.name, 'src'), files)
})
afterAll(() => rmSync(root, { recursive: true }))

/** Marks the first parts of a step as written, and returns an outcome in which the tests confirm them. */
function write(lab: Lab, step: Step, count = Number.POSITIVE_INFINITY): StepOutcome {
  for (const { file, symbol } of readParts(root, lab, step).slice(0, count)) {
    const call = new RegExp(`NotImplemented(?=\\(\\s*'${step.id}',\\s*'${symbol}')`)
    writeFiles(root, [[file, readFileSync(join(root, file), 'utf8').replace(call, 'Error')]])
  }
  const parts = readParts(root, lab, step)
  const confirmed = parts.filter(({ written }) => written)
  const outcome = { lab, step, tests: [], parts, confirmed, status: count < parts.length ? 'begun' : 'passed' } as const
  prepareVerdicts(root, lab)([outcome])
  return outcome
}

async function leadAfter(outcome: StepOutcome, mine = String(outcome.lab.number)): Promise<string> {
  const state = { supervisorPid: process.pid, components: {}, mine, watch: true, runtime: 'fake' }
  writeFiles(directory.root, [['state.json', JSON.stringify(state)]])
  return (await leadAfterSave(outcome, { root, directory, paint })).join('\n')
}

function leadIn(cluster: string, mine: readonly number[]): string[] {
  return leadAtStart({ root, directory: clusterDirectory(cluster, root), paint }, mine)
}

describe.each(labs)('in lab $number, the terminal', (lab) => {
  const [first, second, ...later] = coreSteps(lab) as [Step, Step, ...Step[]]
  const writeLine = (step: Step) => new RegExp(`npm run guide ${step.id}\\n +Write: \\S+ \\(labs/\\S+\\.ts:\\d+\\)$`)

  it('names the first task at the start, and later the function at which one has stopped', () => {
    const lead = () => leadIn('default', [lab.number]).join('\n')
    expect(lead()).toMatch(writeLine(first))
    expect(lead()).toContain(`Write: ${lab.core.firstTask!.part} `)
    write(lab, first)
    expect(lead()).toMatch(writeLine(second))
  })

  it('says where to see the cure of the first task, before the next function', async () => {
    const cure =
      lab.number >= 3
        ? `the cure: npm run guide ${first.id}, point 5 .*`
        : `it at work: npm run lab ${first.id} -- --demo`
    expect(await leadAfter(write(lab, first, 1))).toMatch(new RegExp(`^See ${cure}\\nNext: \\S+ \\(labs/`))
  })

  it('leads from a step to the next one, and never to a finished one', async () => {
    expect(await leadAfter(write(lab, second))).toMatch(writeLine(first))
    expect(await leadAfter(write(lab, first))).toMatch(writeLine(later[0]!))
  })

  it('ends the core with what one has built, and the command that keeps this code running', async () => {
    const lead = await leadAfter(
      coreSteps(lab)
        .map((step) => write(lab, step))
        .at(-1)!,
    )
    const next = lab.number === 3 ? 4 : 3
    expect(lead.replaceAll('\n', ' ')).toContain(lab.core.built)
    expect(lead).toMatch(new RegExp(`Next +npm run lab ${next} `))
    const mine = [lab.number, next].sort().join()
    // The first task of lab 4 has a cluster of its own.
    const commands = next === 4 ? null : [`npm start -- --mine ${mine} --watch --name demo --runtime fake`]
    expect(lead.match(/npm start.*/g)).toEqual(commands)
  })
})

describe('the terminal', () => {
  const [scheduler, controllers] = [labs[2]!, labs[3]!]
  const finishCore = (lab: Lab) => coreSteps(lab).map((step) => write(lab, step))[0]!

  it('says that the saved function passes, and names the next one with its file and line', async () => {
    const outcome = write(scheduler, coreSteps(scheduler)[0]!, 2)
    expect(describeSuccesses(scheduler, [outcome], ['portsCollide'])).toEqual(['portsCollide passes its tests.'])
    const [, file, line] = /^Next: hasFreePorts \((.*):(\d+)\)$/.exec(await leadAfter(outcome))!
    expect(readFileSync(join(root, file!), 'utf8').split('\n')[Number(line) - 1]).toContain('throw new NotImplemented')
  })

  it('names the experiment of a finished step before the next step with its size, if the guide has one', async () => {
    const [first] = coreSteps(scheduler) as [Step]
    const leadWith = (markdown: string) => {
      writeFiles(root, [['guide.md', markdown]])
      return leadAfter(write(scheduler, { ...first, guide: 'guide.md' }))
    }
    expect(await leadWith('# 3.3\n\n## See it\n')).toMatch(
      /^See it .*npm run guide 3\.3.*\nNext: step 3\.2, .* \(six functions, about \d+ lines\)\n/,
    )
    expect(await leadWith('# 3.3\n')).toMatch(/^Next: step 3\.2/)
  })

  it('does not end a core while one of its steps fails', async () => {
    const outcome = finishCore(scheduler)
    prepareVerdicts(root, scheduler)([{ step: coreSteps(scheduler)[1]!, status: 'wrong', tests: [] }])
    expect(await leadAfter(outcome)).toMatch(/Next: step 3\.2, .* does not pass yet.*npm run lab 3\.2$/)
  })

  it('goes on with a step that is begun, also if one before it is not', () => {
    write(scheduler, coreSteps(scheduler)[2]!, 1)
    expect(leadIn('default', [3]).join('\n')).toContain('Write: SchedulingQueue.add ')
  })

  it('names a mistake at the start, and not the function after it', () => {
    const { step } = write(scheduler, coreSteps(scheduler)[0]!, 1)
    prepareVerdicts(root, scheduler)([{ step, status: 'wrong', tests: [] }])
    expect(leadIn('default', [3])).toEqual([expect.stringContaining('To see why: npm run lab 3.3')])
  })

  it('does not say that a step fails if its tests have run out of time', () => {
    const { step } = write(scheduler, coreSteps(scheduler)[0]!)
    rmSync(join(root, '.lab'), { recursive: true })
    const problem = { name: 'Error', message: 'Hook timed out in 5000ms' }
    prepareVerdicts(root, scheduler)([{ step, status: 'broken', tests: [], problem }])
    expect(leadIn('default', [3])).toEqual([expect.stringContaining('written, but not tested yet')])
  })

  it('does not take a written step for finished if nobody has tested it, or if its tests have changed', () => {
    const lead = () => leadIn('default', [3]).join('\n')
    write(scheduler, coreSteps(scheduler)[0]!)
    expect(lead()).toContain('Next: step 3.2')
    writeFiles(root, [['labs/03-scheduler/tests/new.test.ts', '']])
    expect(lead()).toMatch(/^Next: step 3\.3, .* not tested yet/)
  })

  it('leads to the finale after the last core, and goes on with an optional step that is begun', async () => {
    const last = labs.map(finishCore)[4]!
    expect(await leadAfter(last)).toMatch(/^\nYou have finished all six cores\..*Next +npm run finale -- --labs/s)
    write(controllers, controllers.steps[4]!, 3)
    const lead = leadIn('default', [1, 2, 3, 4, 5, 6]).join('\n')
    expect(lead).toMatch(/^You have finished all six cores\.\nnpm run finale -- --labs .*\nNext: optional step 4\.5/)
  })

  it("keeps the first draft of lab 4, which deletes pods, out of the learner's own cluster", async () => {
    expect(leadIn('default', [4]).join('\n')).toContain('Stop this cluster first')
    expect(leadIn('book', [4]).join('\n')).not.toContain('Stop this cluster')
    const lastOfLab3 = finishCore(scheduler)
    expect(await leadAfter(lastOfLab3, '3')).not.toContain('npm start')
    expect(await leadAfter(lastOfLab3, '3,4')).toContain('Stop this cluster first')
  })

  it('keeps the earlier labs in the command', async () => {
    finishCore(scheduler)
    expect(await leadAfter(finishCore(controllers), '3,4')).toContain('--mine 3,4,5 ')
  })

  it('goes on without a restart if the cluster has the next lab, and skips a lab that is finished', async () => {
    finishCore(controllers)
    const lead = await leadAfter(finishCore(scheduler), '3,4,5')
    expect(lead).not.toContain('npm start')
    expect(lead).toContain('Write: decideStart')
  })
})
