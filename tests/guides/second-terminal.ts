/**
 * The terminal in which a reader types a page's commands, while a cluster may run in the first one.
 *
 * It believes only the page. Each block begins in a new shell without `KUBECONFIG`, where kubectl would talk to a decoy,
 * and the decoy must get no request. Only the variables that earlier blocks have set remain.
 *
 * A command that only looks is repeated until it shows what the page promises, so a busy machine only makes it slower.
 */
import { spawnSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { eventually } from '#testing/eventually.ts'
import { type CommandRun, runShell } from '#tests/testing/kit-folder.ts'
import { despiteElections } from '#tests/testing/test-cluster.ts'
import { startDecoyCluster } from './decoy-cluster.ts'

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

/** On a busy machine, too. */
export const ANSWER_WITHIN_MS = 3 * 60_000

/** After `kubectl exec`, a flag such as that of `nc -w` belongs to the command in the pod. */
const WATCHES = /^kubectl (?!exec ).* (--watch|-w)( |$)|^etcdctl watch /
const LOOKS =
  /^(kubectl (get|describe|logs|exec|rollout history)|docker (exec|ps)|(ETCDCTL_ENDPOINTS=\$CLIENT )?etcdctl get|sort|for|npm run cluster -- (logs|status))( |$)/
/** These have no effect, and can give up too early. */
const WAITS = /^kubectl (wait|rollout status) /
const SETS_VARIABLE = /^(?:export )?(\w+)=(?:\$\(.*\)|\S+)$/
/** This sets the variables that `npm run cluster -- status` prints for etcdctl. */
const SETS_PRINTED_VARIABLES = /^export \$\((.*)\)$/
const RUNS_TESTS = /^LAB_MINE=\d npx vitest run /

/** Docker's names are shared by the whole machine, so the clusters of a test have names of their own. */
export function ownName(cluster: string): string {
  return `${cluster}-${process.pid}`
}

/** The command for the test's own clusters. They start in the background. */
function withOwnNames(command: string): string {
  return command
    .replace(/^npm start -- --small(?!.*--name)/, '$& --name small')
    .replace(/^npm start (?!.*--detach).*/, '$& --detach')
    .replace(/npm run (--silent )?cluster -- \w+(?!.*--name)/g, '$& --name default')
    .replace(/(?<=brain-and-muscle-|bm-|\.cluster\/|--name )(default|book|small)(?!\w)/g, ownName)
}

/** @param root the folder of the kit */
export async function createSecondTerminal(root: string) {
  const decoy = await startDecoyCluster()
  const etcdPort = await freePort([1, 10, 11, 20, 21])
  const environment: NodeJS.ProcessEnv = {
    ...process.env,
    // The commands must not take themselves for a part of this test run.
    FORCE_COLOR: undefined,
    VITEST: undefined,
    VITEST_POOL_ID: undefined,
    HOME: decoy.home,
    KUBECONFIG: undefined,
    NO_COLOR: '1',
    ETCDCTL_API: '3',
    ETCDCTL_ENDPOINTS: `http://127.0.0.1:${etcdPort}`,
    // In a new home folder, npm would ask the network for a newer version of itself.
    npm_config_update_notifier: 'false',
  }
  let variables: NodeJS.ProcessEnv = {}
  const transcript: string[] = []
  const startedClusters = new Set<string>()
  let etcd: CommandRun | undefined

  function start(command: string): CommandRun {
    // A learner's copy for tests lacks the folder `tests`.
    const folder = RUNS_TESTS.test(command) ? repositoryRoot : root
    if (command.startsWith('npm start')) startedClusters.add(/--name (\S+)/.exec(withOwnNames(command))![1]!)
    return runShell(folder, withOwnNames(command), { ...environment, ...variables })
  }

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

  async function assign(command: string): Promise<void> {
    const name = /^(?:export )?(\w+)=/.exec(command)![1]!
    // A command that looks for etcd's leader finds none during an election.
    await eventually(async () => {
      variables[name] = await succeed(`${command} && printf %s "$${name}"`)
      expect(variables[name], command).not.toBe('')
    }, ANSWER_WITHIN_MS)
  }

  async function assignPrinted(command: string): Promise<void> {
    const printed = await succeed(SETS_PRINTED_VARIABLES.exec(command)![1]!)
    for (const [, name, value] of printed.matchAll(/^(\w+)=(.*)$/gm)) variables[name!] = value
  }

  async function unset(command: string): Promise<void> {
    for (const name of (await succeed(command.replace('unset', 'echo'))).trim().split(' ')) delete variables[name]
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

  /** `end` waits for the promised output, and then presses Ctrl-C. */
  function watch(command: string, shows = /./, lastsMs = 0) {
    const started = start(command)
    const look = () => expect(started.output(), command).toMatch(shows)
    async function end(): Promise<void> {
      try {
        await eventually(look, ANSWER_WITHIN_MS)
        await sleep(lastsMs)
        look()
      } finally {
        await interrupt(started)
        transcript.push(`$ ${command}\n${started.output()}`)
      }
    }
    async function awaitSuccess(): Promise<void> {
      expect(await started.exitCode, `${command}\n${started.output()}`).toBe(0)
      await end()
    }
    return { end, awaitSuccess }
  }

  /** In the place of the one that runs. */
  async function startEtcd(command: string): Promise<void> {
    if (etcd) await interrupt(etcd)
    etcd = start(command.replace('npm run etcd --', `$& --client-port ${etcdPort}`))
    await etcd.says(/Ready/)
  }

  async function type(blocks: readonly string[], promised: Promised = { shows: {} }): Promise<void> {
    const { shows, before = {}, lastsMs, again } = promised
    const expected = Object.entries(shows).flatMap(([beginning, patterns]) =>
      [patterns].flat().map((pattern) => ({ beginning, pattern })),
    )
    for (const block of blocks) {
      delete variables.KUBECONFIG
      const commands = splitCommands(block)
      let background: ReturnType<typeof watch> | undefined
      for (const [position, command] of commands.entries()) {
        for (const [beginning, wait] of Object.entries(before)) {
          if (command.startsWith(beginning)) await eventually(() => succeed(wait), ANSWER_WITHIN_MS)
        }
        const at = expected.findIndex(({ beginning }) => command.startsWith(beginning))
        const pattern = at === -1 ? undefined : expected.splice(at, 1)[0]!.pattern
        const lasts = position === commands.length - 1 ? lastsMs : 0
        if (SETS_VARIABLE.test(command)) await assign(command)
        else if (SETS_PRINTED_VARIABLES.test(command)) await assignPrinted(command)
        else if (command.startsWith('unset ')) await unset(command)
        else if (command.startsWith('npm run etcd')) await startEtcd(command)
        else if (command.endsWith(' &')) background = watch(command.slice(0, -2), pattern)
        else if (command === 'kill $!') await background!.end()
        else if (command === 'wait $!') await background!.awaitSuccess()
        else if (WATCHES.test(command)) await watch(command, pattern, lasts).end()
        else if (pattern) await check(command, pattern, lasts, again)
        else if (RUNS_TESTS.test(command)) expectTestsToExist(command)
        else if (WAITS.test(command)) await eventually(() => succeed(command), ANSWER_WITHIN_MS)
        else await despiteElections(() => succeed(command))
      }
    }
    expect(expected, 'no command begins like this').toEqual([])
  }

  /** Forgets the page's variables, and removes the clusters and the etcd that it has started. */
  async function leavePage(): Promise<void> {
    variables = {}
    if (etcd) await interrupt(etcd)
    for (const name of startedClusters) {
      await runShell(root, `npm run cluster -- down --name ${name} --delete-data`, environment).exitCode
    }
    startedClusters.clear()
    expect(decoy.takeRequests(), "requests to the reader's other cluster").toEqual([])
  }

  return {
    /** That of a new shell. */
    environment,
    type,
    /** These three continue in the shell of the last block. */
    run,
    succeed,
    assign,
    leavePage,
    /** The commands with their output, since the last call. */
    takeTranscript: () => transcript.splice(0).join(''),
    close: decoy.close,
  }
}

/** CI runs the test files that a guide names anyway. So they only have to exist, unless an output is promised. */
function expectTestsToExist(command: string): void {
  for (const path of command.replace(RUNS_TESTS, '').split(' ')) {
    expect(readdirSync(join(repositoryRoot, dirname(path))), command).toContain(basename(path))
  }
}

/** Ctrl-C */
async function interrupt(run: CommandRun): Promise<void> {
  const { pid, exitCode, signalCode } = run.process
  if (exitCode === null && signalCode === null) process.kill(-pid!, 'SIGINT')
  await run.exitCode
}

/** Lines belong together until bash can parse them. */
export function splitCommands(text: string): string[] {
  const commands: string[] = []
  let command = ''
  for (const line of text.split('\n')) {
    command += line
    if (spawnSync('bash', ['-n', '-c', command]).status === 0 && !command.endsWith('\\')) {
      commands.push(command)
      command = ''
    } else command += '\n'
  }
  return commands
}
