import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { clusterDirectory, createDirectories } from '#cluster/data/cluster-directory.ts'
import { recordTypedStart } from '#cluster/processes/start-command.ts'
import { createPaint } from '#terminal/paint.ts'
import { emptyFileSteps, readCatalog } from '../../catalog.ts'
import { coreSteps, labAfter, wholeComponentOf } from '../../core.ts'
import { startCommands } from '../session/running-cluster.ts'
import { endOfCore, endOfLab, endOfStep, endOfWholeStep, type RunningCluster, restOfLab } from './what-next.ts'

const paint = createPaint(false)
const labs = readCatalog()
const start = startCommands('/a/folder/without/clusters')

describe.each(labs)('lab $number', (lab) => {
  const core = coreSteps(lab)

  it('names its core and the time after its first task, and offers the whole component', () => {
    const text = restOfLab(lab, paint).join('\n')
    expect(text).toMatch(new RegExp(`${lab.core.steps.join(', ')}. We estimate about [\\d.]+ hours`))
    expect(text).toContain(`npm run lab ${wholeComponentOf(lab)!.id} `)
  })

  const nextLab = labAfter(labs, lab)
  const watching = (...watchedLabs: number[]): RunningCluster => ({
    watchedLabs,
    stop: 'Ctrl-C',
    startWith: (more) => `npm start with ${more.join()}`,
  })
  const ending = (cluster?: RunningCluster) =>
    endOfCore(lab, { nextLab, labs, cluster, start, experiment: core.at(-1) }, paint, 76)

  it('leads from a step to its experiment and to the next step, and offers a cluster only if none runs', () => {
    const end = (cluster?: RunningCluster) =>
      endOfStep(lab, core[0]!, { nextStep: core[1], cluster, start, experiment: core[0] }, paint, false).join('\n')
    expect(end()).toContain(`Next: npm run lab ${core[1]!.id} `)
    expect(end()).toContain(`npm run guide ${core[0]!.id} see`)
    expect(end()).toContain('npm start')
    expect(end(watching(lab.number))).not.toContain('npm start')
  })

  it('ends its core with what one has built, the command that runs it, and what comes next', () => {
    const text = ending().join(' ')
    expect(text).toContain(lab.core.built)
    expect(text).toContain(`npm start -- --mine ${lab.number === 1 ? '1,2,3,4,5,6' : lab.number} --watch  `)
    expect(/Next +npm run lab (\d)/.exec(text)?.[1]).toBe({ 3: '4', 4: '5', 5: '6', 6: '2', 2: '1' }[lab.number])
    expect(text).toContain('optional steps')
    expect(ending().filter((line) => line.length > 78 && !line.includes('`'))).toEqual([])
  })

  const sharesCluster = nextLab && !nextLab.core.firstTask?.draftDeletesPods
  it.runIf(sharesCluster)('asks for a restart at the end of its core only if the cluster lacks the next lab', () => {
    const commands = (cluster: RunningCluster) =>
      ending(cluster)
        .join('\n')
        .match(/npm start.*/g)
    expect(commands(watching(lab.number))).toEqual([`npm start with ${lab.number},${nextLab!.number}`])
    expect(ending(watching(lab.number)).join(' ')).toContain('(Ctrl-C)')
    expect(commands(watching(lab.number, nextLab!.number))).toBeNull()
  })
})

it("shows a teacher's own edit at the end of a core", () => {
  const lab = { ...labs[0]!, core: { ...labs[0]!.core, edit: 'Remove a line.' } }
  const lines = endOfCore(
    lab,
    { nextLab: undefined, labs, cluster: undefined, start, experiment: undefined },
    paint,
    76,
  )
  expect(lines).toContain('Try it  Remove a line.')
  expect(lines.join(' ')).not.toContain('See it')
})

it('says first that all cores are finished, whichever was the last, and leads to the finale', () => {
  const lines = endOfCore(
    labs[3]!,
    { nextLab: undefined, labs, cluster: undefined, start, experiment: undefined },
    paint,
    76,
  )
  expect(lines[0]).toBe('You have finished all six cores.')
  expect(lines.join('\n')).toMatch(/^Next +npm run finale -- --labs /m)
})

it('offers to start a stopped cluster with the flags that it had', () => {
  const root = mkdtempSync(join(tmpdir(), 'what-next-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const directory = clusterDirectory('default', root)
  createDirectories(directory)
  recordTypedStart(directory, { flags: ['--encryption-provider-config keys.yaml', '--detach'], hasSudo: false })
  const after = { nextLab: labs[4], labs, cluster: undefined, start: startCommands(root), experiment: undefined }
  expect(
    endOfCore(labs[2]!, after, paint, 76)
      .join('\n')
      .match(/npm start.*yaml/g),
  ).toEqual([
    'npm start -- --mine 3 --watch --encryption-provider-config keys.yaml',
    'npm start -- --mine 3,5 --watch --encryption-provider-config keys.yaml',
  ])
})

it.each([
  [3, 'Step 3.13 counts separately, and did not run: npm run lab 3.13'],
  [4, 'Steps 4.18 to 4.20 count separately, and did not run: npm run lab 4.18'],
])('names the steps that a run of lab %i leaves out', (number, line) => {
  expect(endOfLab(labs[number - 1]!, [], { cluster: undefined, start }, paint)).toContain(line)
})

it('leads from a whole step to its experiment, and to the next empty file or the finale', () => {
  const [scheduler, controllers] = emptyFileSteps(labs)
  expect(endOfWholeStep(scheduler!, controllers, paint)).toEqual([
    'Step 3.13 passes.   See it in the cluster: npm run guide 3.13 see',
    'Next: npm run lab 4.18  A small controller manager',
  ])
  expect(endOfWholeStep(scheduler!, undefined, paint)[1]).toContain('Next: npm run finale -- --exam ')
})
