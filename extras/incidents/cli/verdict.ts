/** The commands `check` and `give-up`. `check` demands all that the checker demands of the hand-in. */

import { repositoryRoot } from '#kit/repository-root.ts'
import { describeBug, describeFailedStep } from '../components/bug.ts'
import { movesToCheck } from '../hand-in.ts'
import { kitVersion } from '../kit-version.ts'
import { INCIDENTS } from '../list.ts'
import { keepHandIn } from '../progress.ts'
import { changedCode } from './code-copy.ts'
import { codeToRun, type Game, ownCommands } from './game.ts'
import { isUnsolved, numberOf, paint, printMarkdown, printProblems, whileShowing } from './messages.ts'
import { runProgram } from './run-program.ts'
import { testStep } from './test-step.ts'

export async function check(game: Game): Promise<number> {
  const { incident, saved, bug } = game
  // The hand-in has the code that was judged, also if the player keeps editing.
  const handIn = { ...saved, ...(bug && { code: changedCode(incident.id, bug) }) }
  const task = { ...saved, do: 'check', moves: movesToCheck(incident, saved), ...codeToRun(game) } as const
  const { solved, problems, debrief } = await whileShowing('checking on a copy of the cluster', runProgram(task))
  const allProblems = solved && task.code ? await problemsInStep(game, task.code) : problems
  if (!solved || allProblems.length > 0) {
    const how = bug ? ' The check has started the scenario again, with your copy of the code.' : ''
    console.log(`\n${paint.bad('Not solved yet.')}${how}`)
    printProblems(allProblems)
    return 1
  }
  const file = keepHandIn('.', { ...handIn, kitVersion: kitVersion(repositoryRoot) })
  console.log(`\n${paint.good('Solved.')}`)
  if (bug) await giveUp(game)
  else printMarkdown(debrief, ownCommands(game))
  console.log(`To hand it in: ${file}`)
  printWhatIsNext(game)
  return 0
}

/** The timeline of an incident of a component is that of the code with the bug. */
export async function giveUp(game: Game): Promise<number> {
  const { incident, saved, bug } = game
  const task = {
    ...saved,
    do: 'debrief',
    moves: movesToCheck(incident, saved),
    ...(bug && { code: { [bug.path]: bug.source } }),
  } as const
  const { debrief } = await whileShowing('writing the debrief', runProgram(task))
  printMarkdown(bug ? `${debrief}\n\n${describeBug(bug)}` : debrief, ownCommands(game))
  return 0
}

async function problemsInStep({ scenario, saved }: Game, code: Readonly<Record<string, string>>): Promise<string[]> {
  const { step } = scenario.debrief
  const { status, detail } = await whileShowing('running the tests of the code', testStep(step, code, saved.rules))
  return status === 'passed' ? [] : [describeFailedStep(step, detail)]
}

function printWhatIsNext({ incident, saved }: Game): void {
  const next = [...INCIDENTS.slice(numberOf(incident)), ...INCIDENTS].find(isUnsolved)
  if (next) console.log(`The next incident, "${next.title}": npm run incident ${numberOf(next)}`)
  const seed = (saved.seed % 100_000) + 1
  console.log(`The same incident with another seed: npm run incident ${numberOf(incident)} -- --seed ${seed}`)
  console.log('The cluster is still running. To stop it: npm run incident -- stop\n')
}
