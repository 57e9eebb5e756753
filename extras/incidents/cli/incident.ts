/**
 * `npm run incident [7] [-- --seed SEED]`: a cluster is broken, and you find out why.
 *
 * Without a number, it lists the incidents. With a number, it starts that incident's simulated cluster in the
 * background, and you investigate it with the real kubectl. You do not need Docker. An incident that you have begun
 * continues where you left it.
 *
 * `--seed SEED` chooses a variant of the incident: its cause, and details such as the names of objects. The seed is a
 * number or any word, such as your id in a course. The default is a new seed.
 *
 * The other commands work on the incident that you started last. Write them after `npm run incident --`.
 *
 * `check`: says what is still wrong. If you have solved the incident, it shows the debrief, which explains the cause
 * and the shortest repair.
 *
 * `hint`: shows the next of three hints. `give-up`: shows the debrief right away.
 *
 * `reset`: starts again with the same seed. `stop`: ends the cluster. `skip 5m`: moves the cluster's time forward by
 * five minutes.
 *
 * `traffic [-w]`: shows the customers' requests. With -w, it keeps showing new ones.
 *
 * `cluster status` lists the components, `cluster logs NAME` prints a component's log, and `cluster kill NAME` kills
 * one. `etcdctl …` talks to etcd.
 *
 * `run 'LINE'`: runs a command in the cluster's simulated shell. `run help` lists the available commands.
 *
 * `code COMPONENT`: if the incident is about a bug in a component, this gives you a copy of the component's code to
 * fix. `check` and `reset` use that copy.
 *
 * Exit code: 0, or 1 if `check` finds that the incident is not solved; 2 for a mistake on the command line.
 */
import { randomInt } from 'node:crypto'
import { relative } from 'node:path'
import { unsetVariable } from '#cli/shell/user-shell.mjs'
import { writeJsonFile } from '#cluster/data/cluster-directory.ts'
import { parseDuration } from '#kit/go-duration.ts'
import { oneOf, UsageError } from '#terminal/usage-error.ts'
import { CODE_FOLDERS } from '../components/bug.ts'
import { movesToCheck, RULES, rulesAfterReset, seedOf } from '../hand-in.ts'
import type { Incident } from '../incident.ts'
import { INCIDENTS } from '../list.ts'
import { copyCode } from './code-copy.ts'
import { control, isRunning, stopServer } from './control.ts'
import { type Game, gameOf, openedIncident, ownCommands, serve } from './game.ts'
import { withLock } from './lock.ts'
import { numberOf, printList, printMarkdown, printReport, whileShowing } from './messages.ts'
import { placesOf } from './places.ts'
import { clearSaved, readHintCount, readSaved } from './saves.ts'
import { commandLine } from './serve-exec.ts'
import { check, giveUp } from './verdict.ts'

const WITHOUT_ARGUMENTS: Readonly<Record<string, (game: Game) => Promise<number> | number>> = {
  check,
  hint,
  'give-up': giveUp,
  reset,
  stop,
}

export async function main(args: string[]): Promise<number> {
  const [word, ...rest] = args
  if (word === undefined) {
    printList((await isRunning()) ? openedIncident() : undefined)
    return 0
  }
  if (/^\d+$/.test(word)) return open(word, rest)
  if (word.startsWith('-'))
    throw new UsageError('Name the incident first, for example: npm run incident 7 -- --seed 42')
  // It must also end a server whose saved files are damaged.
  if (word === 'stop' && rest.length === 0) return stop()
  const incident = openedIncident() ?? throwNotOpen()
  if (word === 'check' || word === 'give-up') await control('save')
  const game = gameOf(incident, readSaved(incident.id) ?? throwNotOpen())
  if (Object.hasOwn(WITHOUT_ARGUMENTS, word)) {
    if (rest.length > 0)
      throw new UsageError(
        `"${word}" takes no arguments. It works on incident ${numberOf(incident)}, which you started last.`,
      )
    return WITHOUT_ARGUMENTS[word]!(game)
  }
  if (word === 'code') return showCode(game, rest)
  if (word === 'skip') return skip(game, rest)
  if (word === 'run') return ask(game, 'run', { script: rest.length > 1 ? commandLine(rest) : (rest[0] ?? 'help') })
  if (word === 'cluster')
    return ask(game, 'run', { script: `npm run cluster -- ${commandLine(rest.filter((each) => each !== '--'))}` })
  if (['traffic', 'etcdctl', ...ownCommands(game)].includes(word))
    return ask(game, 'run', { script: commandLine(args) })
  throw new UsageError(`There is no command "${word}". npm run incident -- --help lists them.`)
}

async function open(number: string, flags: readonly string[]): Promise<number> {
  const incident = INCIDENTS[Number(number) - 1]
  if (!incident) throw new UsageError(`There is no incident ${number}. They have the numbers 1 to ${INCIDENTS.length}.`)
  // npm keeps a flag that stands before `--` for itself, and tells.
  const kept = process.env.npm_config_seed
  const text =
    flags.length === 0 ? kept : kept === 'true' ? flags.join(' ') : /^--seed[= ](.+)$/.exec(flags.join(' '))?.[1]
  if (flags.length > 0 && text === undefined)
    throw new UsageError(`After the number, only --seed SEED may follow. For "${flags[0]}", leave the number out.`)
  await withLock(() => openWithSeed(incident, text === undefined ? undefined : seedOf(text)))
  return 0
}

/** @param asked Default: the seed of the saved moves, or a new one. */
async function openWithSeed(incident: Incident, asked: number | undefined): Promise<void> {
  const previous = openedIncident()
  // A server that runs has all moves, also if their file is damaged.
  const isServed = previous === incident && (await control('save')) !== undefined
  const savedSeed = readSaved(incident.id)?.seed
  const seed = asked ?? savedSeed ?? randomInt(1, 100_000)
  const game = gameOf(incident, { incident: incident.id, seed, moves: [], rules: RULES })
  if (seed !== savedSeed || !isServed) {
    if ((await stopServer()) && previous && previous !== incident)
      console.log(`Incident ${numberOf(previous)} is stopped. npm run incident ${numberOf(previous)} continues it.`)
    if (seed !== savedSeed) clearSaved(incident.id)
    const saved = readSaved(incident.id) ?? game.saved
    await serve(game, { ...saved, moves: movesToCheck(incident, saved) })
  }
  printReport(incident, seed, game.scenario, ownCommands(game))
}

async function reset(game: Game): Promise<number> {
  await withLock(async () => {
    await stopServer()
    await serve(game, { ...game.saved, moves: [], rules: rulesAfterReset(game.incident, game.saved.rules) })
  })
  const code = game.bug ? ', with the code as it is in your copy' : ''
  console.log(`Incident ${numberOf(game.incident)} has started again${code}. The same KUBECONFIG works.`)
  return 0
}

async function stop(): Promise<number> {
  const wasRunning = await withLock(stopServer)
  const number = numberOf(openedIncident() ?? throwNotOpen())
  const state = wasRunning ? 'is stopped' : 'was not running'
  console.log(`Incident ${number} ${state}. npm run incident ${number} continues it.`)
  console.log(`To let kubectl use your own clusters again: ${unsetVariable('KUBECONFIG')}`)
  return 0
}

function throwNotOpen(): never {
  throw new UsageError('No incident is open. Start one, for example: npm run incident 1')
}

function hint(game: Game): number {
  const { hints } = game.scenario
  const count = Math.min(readHintCount(game.incident.id) + 1, hints.length)
  writeJsonFile(placesOf(game.incident.id).hints, count)
  const shown = hints.slice(0, count).map((text, at) => `**Hint ${at + 1} of ${hints.length}.** ${text}`)
  printMarkdown(shown.join('\n\n'), ownCommands(game))
  return 0
}

function showCode({ incident, bug }: Game, [component = '']: readonly string[]): number {
  if (!bug) throw new UsageError(`In incident ${numberOf(incident)}, the code of all components is right.`)
  const programs = Object.keys(CODE_FOLDERS) as (keyof typeof CODE_FOLDERS)[]
  const folder = CODE_FOLDERS[oneOf('The component', component.replace(/(-node)?-\d+$/, ''), programs)]
  console.log(`Your copy of the code that ${component} runs: ${relative('.', copyCode(incident.id, bug, folder))}`)
  console.log(`The given code that calls it has no bug. It is in labs/${folder}/given.`)
  console.log('After a change, "check" judges the copy, and "reset" lets the cluster run it.')
  return 0
}

async function skip(game: Game, [time = '']: readonly string[]): Promise<number> {
  const parsed = parseDuration(time)
  if (!('ms' in parsed && parsed.ms > 0))
    throw new UsageError('How much time? For example: npm run incident -- skip 5m')
  const exitCode = await whileShowing('letting time pass', ask(game, 'skip', { ms: `${parsed.ms}` }))
  console.log(`${time} have passed in the cluster.`)
  return exitCode
}

async function ask({ incident }: Game, action: 'run' | 'skip', query: Record<string, string>): Promise<number> {
  const exitCode = await control(action, query)
  if (exitCode !== undefined) return exitCode
  throw new UsageError(
    `Incident ${numberOf(incident)} is not running. npm run incident ${numberOf(incident)} continues it.`,
  )
}
