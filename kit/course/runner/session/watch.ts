/**
 * `npm run lab 3 -- --watch`: runs again whenever a file of the lab changes, with keys for what one does next.
 *
 * One Vitest stays loaded, so a run after an edit takes a fraction of the first.
 */

import { join } from 'node:path'
import { trackChanges, watchSaves } from '#kit/system/saves.ts'
import { isScreen } from '#kit/system/screen.mjs'
import { listOwnFiles } from '#loading/own-files.ts'
import { createPaint, wantsColours } from '#terminal/paint.ts'
import { courseSteps, type Lab, type Step } from '../../catalog.ts'
import { inLearningOrder } from '../../core.ts'
import { NOTE_FILE } from '../../passes/pass-note.ts'
import { nextHint, openedHints } from '../hints/hints.ts'
import type { StepOutcome } from '../outcomes/outcome.ts'
import { createLabRunner, type LabRunner } from '../testing/run-labs.ts'
import { runLabOnce } from './lab-session.ts'
import { firstOpen, readProgress, stepsAhead } from './next-step.ts'
import type { SessionOptions } from './session.ts'

const KEYS = [
  ['enter', 'run again'],
  ['n', 'next step'],
  ['a', 'whole lab'],
  ['h', 'hint'],
  ['d', 'demo'],
  ['q', 'quit'],
] as const

/**
 * Resolves with the outcomes of the last run when the learner quits, or with none if that run has not ended.
 *
 * @param first the options of the first run. Its steps and words hold until a key chooses other steps
 */
export async function watchLab(first: Omit<SessionOptions, 'print'>): Promise<StepOutcome[]> {
  const { root, lab } = first
  const paint = createPaint(wantsColours(process.stdout))
  let { steps, words } = first
  const createRunner = () => createLabRunner([{ lab, steps }], { watchesLoops: true, keepsSpareThread: true })
  let runner: LabRunner = await createRunner()
  let outcomes: StepOutcome[] = []
  let busy = false
  let again = false
  let quitting = false
  let wantsDemo = false
  let afterVerdict = new AbortController()
  const listFiles = () => filesOf(root, lab)
  const changesSinceRun = trackChanges(listFiles)
  let loaded = listFiles()
  /** What a key has asked for while a run was going on. */
  let queued: (() => void) | undefined
  /** A run clears the screen. So the first `h` after it brings back the open hints, before another one reveals more. */
  let areHintsOnScreen = false

  const run = async () => {
    busy = true
    do {
      again = false
      areHintsOnScreen = false
      const changed = changesSinceRun()
      const files = listFiles()
      // A file that is new or gone can change where the imports of all others lead.
      runner.filesChanged(files.join() === loaded.join() ? changed : [...new Set([...loaded, ...files])])
      loaded = files
      if (isScreen(process.stdout)) process.stdout.write('\u001b[2J\u001b[3J\u001b[H')
      afterVerdict = new AbortController()
      const options = { ...first, steps, words, print: true, watching: true, wantsDemo, signal: afterVerdict.signal }
      wantsDemo = false
      outcomes = await runLabOnce(async () => runner, options)
    } while (again)
    busy = false
    if (quitting) return
    printKeys()
    queued?.()
    queued = undefined
  }
  const whenIdle = (action: () => void) => {
    if (busy) queued = action
    else action()
  }
  /** A run of what is no longer on the disk is of no use: it ends, even if its code never would. */
  const startOver = () => {
    if (!busy) {
      current = run()
      return
    }
    again = true
    afterVerdict.abort()
    runner.stop()
  }
  const printKeys = () => {
    const keys = KEYS.map(([key, what]) => `${paint.link(key)} ${paint.quiet(what)}`)
    process.stdout.write(`  ${keys.join('   ')}\n`)
  }
  const choose = async (chosen: readonly Step[]) => {
    await runner.close()
    steps = chosen
    words = undefined
    runner = await createRunner()
    startOver()
  }
  const showDemo = () => {
    const step = outcomes.findLast(({ status }) => status !== 'not begun')?.step
    if (step) {
      wantsDemo = true
      void choose([step])
    } else process.stdout.write('  A demo plays your code, so begin a step first.\n')
  }
  const hint = () => {
    const step = firstFailing(lab, outcomes) ?? steps[0]!
    const opened = areHintsOnScreen ? [] : openedHints(root, lab, step)
    const lines = opened.length > 0 ? opened : nextHint(root, lab, step, { watching: true })
    areHintsOnScreen = true
    process.stdout.write(`\n${lines.join('\n')}\n`)
    printKeys()
  }

  const saves = watchSaves(listFiles, startOver)
  let current = run()
  await new Promise<void>((quit, fail) => {
    current.catch(fail)
    onKey((key) => {
      if (key === 'q' || key === '\u0003' || key === '\u0004') quit()
      else if (key === '\r' || key === '\n' || key === 'r') startOver()
      else if (key === 'n') whenIdle(() => choose([nextStep(root, lab, outcomes, steps)]))
      else if (key === 'a') whenIdle(() => choose(courseSteps(lab)))
      else if (key === 'h') whenIdle(hint)
      else if (key === 'd') whenIdle(showDemo)
    })
    // Without a terminal: what was begun is still worth its verdict.
    process.stdin.on('end', () => current.then(quit, fail))
  })
  saves.stop()
  stopKeys()
  quitting = true
  again = false
  afterVerdict.abort()
  runner.stop()
  await current
  await runner.close()
  return words !== undefined || outcomes.length === steps.length ? outcomes : []
}

/** The absolute paths of the learner's files and of the lab's tests. */
function filesOf(root: string, lab: Lab): string[] {
  return ['src', 'tests'].flatMap((name) => {
    const folder = join(root, 'labs', lab.name, name)
    return listOwnFiles(folder, true)
      .filter((path) => !NOTE_FILE.test(path))
      .map((path) => join(folder, path))
  })
}

/** In a whole lab, this is the first step that does not pass. After a core, the extensions follow. */
function nextStep(root: string, lab: Lab, outcomes: readonly StepOutcome[], steps: readonly Step[]): Step {
  const open = firstFailing(lab, outcomes)
  const last = steps.at(-1)!
  if (open && steps.length > 1) return open
  const order = inLearningOrder(lab)
  const later = order.slice(order.indexOf(last) + 1)
  // The learner may leave a step that does not pass, and must not be led back to another one that they have left.
  return firstOpen(open ? later : [...stepsAhead(lab, last), ...later], readProgress(root, lab))?.step ?? last
}

/** A step that is begun comes first, as in the report. */
function firstFailing(lab: Lab, outcomes: readonly StepOutcome[]): Step | undefined {
  const open = inLearningOrder(lab).flatMap((step) =>
    outcomes.filter((each) => each.step === step && each.status !== 'passed'),
  )
  return (open.find(({ status }) => status !== 'not begun') ?? open[0])?.step
}

/** One call per key; without a terminal, whole lines count by their first letter. */
function onKey(handle: (key: string) => void): void {
  const { stdin } = process
  if (stdin.isTTY) stdin.setRawMode(true)
  stdin.setEncoding('utf8')
  stdin.on('data', (text: string) => {
    for (const key of stdin.isTTY ? text : text.slice(0, 1)) handle(key)
  })
}

/** Gives the terminal back; a stream that is still read would keep the process alive. */
function stopKeys(): void {
  const { stdin } = process
  if (stdin.isTTY) stdin.setRawMode(false)
  stdin.removeAllListeners('data')
  stdin.pause()
}
