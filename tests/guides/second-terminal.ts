/**
 * The terminal in which a builder types a guide's commands, while the cluster runs in the first one.
 *
 * A command that only looks is repeated until it shows what the guide promises, so a busy machine only makes it slower.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { eventually } from '#testing/eventually.ts'
import { runShell } from '#tests/testing/kit-folder.ts'
import { despiteElections } from '#tests/testing/test-cluster.ts'
import { ANSWER_WITHIN_MS, interrupt, ownCluster, splitCommands } from './guide-commands.ts'

export interface Promised {
  /**
   * What commands print, by how they begin. A command that is typed twice has two patterns. All other commands only have
   * to succeed.
   */
  readonly shows: Readonly<Record<string, RegExp | readonly RegExp[]>>
  /** Commands that wait for what a reader has given time to happen, by the beginning of the command that needs it. */
  readonly before?: Readonly<Record<string, string>>
  /** If the promise is that something does not happen, the last command must still show the same after this time. */
  readonly lastsMs?: number
  /** If a look has to see something while it happens, this command makes it happen again before the look is repeated. */
  readonly again?: string
}

const WATCHES = / --watch( |$)/
const LOOKS = /^(kubectl (get|exec) |sort |npm run cluster -- logs )/
/** These have no effect, and can give up too early. */
const WAITS = /^kubectl (wait|rollout status) /
const SETS_VARIABLE = /^(?:export )?(\w+)=/

export function createSecondTerminal(root: string, cluster: string, environment: NodeJS.ProcessEnv) {
  const variables: NodeJS.ProcessEnv = { ...environment, NO_COLOR: '1' }
  const transcript: string[] = []
  const start = (command: string) => runShell(root, ownCluster(command, cluster), variables)

  async function run(command: string): Promise<{ exitCode: number | null; output: string }> {
    const started = start(command)
    const exitCode = await started.exitCode
    transcript.push(`$ ${command}\n${started.output()}`)
    return { exitCode, output: started.output() }
  }

  async function succeed(command: string): Promise<string> {
    const { exitCode, output } = await run(command)
    expect(exitCode, `${command}\n${output}`).toBe(0)
    return output
  }

  async function check(command: string, shows: RegExp, lastsMs = 0, again?: string): Promise<void> {
    const look = async () => expect((await run(command)).output, command).toMatch(shows)
    let looks = 0
    async function nextLook(): Promise<void> {
      if (looks++ > 0 && again) await succeed(again)
      await look()
    }
    await eventually(nextLook, LOOKS.test(command) ? ANSWER_WITHIN_MS : 0)
    if (lastsMs === 0) return
    await sleep(lastsMs)
    await look()
  }

  /** Returns a function that waits for the promised output, and then presses Ctrl-C. */
  function watch(command: string, shows: RegExp, lastsMs = 0): () => Promise<void> {
    const started = start(command)
    const look = () => expect(started.output(), command).toMatch(shows)
    return async () => {
      try {
        await eventually(look, ANSWER_WITHIN_MS)
        await sleep(lastsMs)
        look()
      } finally {
        await interrupt(started)
        transcript.push(`$ ${command}\n${started.output()}`)
      }
    }
  }

  async function type(block: string, { shows, before = {}, lastsMs, again }: Promised = { shows: {} }): Promise<void> {
    const expected = Object.entries(shows).flatMap(([beginning, patterns]) =>
      [patterns].flat().map((pattern) => ({ beginning, pattern })),
    )
    const commands = splitCommands(block)
    let endBackground: (() => Promise<void>) | undefined
    for (const [position, command] of commands.entries()) {
      for (const [beginning, wait] of Object.entries(before)) {
        if (command.startsWith(beginning)) await eventually(() => succeed(wait), ANSWER_WITHIN_MS)
      }
      const at = expected.findIndex(({ beginning }) => command.startsWith(beginning))
      const pattern = at === -1 ? undefined : expected.splice(at, 1)[0]!.pattern
      const lasts = position === commands.length - 1 ? lastsMs : 0
      const variable = SETS_VARIABLE.exec(command)?.[1]
      if (variable) variables[variable] = await succeed(`${command} && printf %s "$${variable}"`)
      else if (command.endsWith(' &')) endBackground = watch(command.slice(0, -2), pattern!)
      else if (command === 'kill $!') await endBackground!()
      else if (WATCHES.test(command)) await watch(command, pattern!, lasts)()
      else if (pattern) await check(command, pattern, lasts, again)
      else if (WAITS.test(command)) await eventually(() => succeed(command), ANSWER_WITHIN_MS)
      else await despiteElections(() => succeed(command))
    }
    expect(expected, 'no command begins like this').toEqual([])
  }

  return {
    type,
    succeed,
    /** The commands with their output, since the last call. */
    takeTranscript: () => transcript.splice(0).join(''),
  }
}
