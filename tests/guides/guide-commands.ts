/**
 * Types the commands that a guide gives under "Predict", "Check your work", "More" and "Experiment", in order, and holds what
 * they print against the guide. What a core step does in the builder's running cluster is left to core.docker.test.ts.
 *
 * Each block runs on the cluster that its step names: the last `npm start` or `npm run etcd` above it, or that of "Before you begin".
 * A command that watches ends when it has shown what it should, and the next block continues from there. A command with `&`
 * stays open meanwhile.
 *
 * CI runs the test files that a guide names anyway. Here they only have to exist, unless an output is expected of them.
 */

import { spawnSync } from 'node:child_process'
import { readdirSync, symlinkSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { experimentOf, readLabPages, readPage } from '#course/guides/guide-files.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { eventually } from '#testing/eventually.ts'
import { sample } from '#testing/sampling.ts'
import { describeWith, type Tool } from '#testing/tools.ts'
import { missingForIpvs } from '#tests/testing/ipvs-needs.ts'
import { type CommandRun, createKitFolder } from '#tests/testing/kit-folder.ts'
import { despiteElections } from '#tests/testing/test-cluster.ts'

/**
 * What commands print, by step and part, and then by how the command begins: `{ '5.4 Predict': { 'kubectl get pod': /CrashLoop/ } }`.
 * A command that is typed twice has two patterns. All other commands only have to succeed.
 */
export type Outputs = Readonly<Record<string, Readonly<Record<string, RegExp | readonly RegExp[]>>>>

/** How a command begins, and what it must print. */
type Expected = [start: string, shows: RegExp][]

interface Block {
  /** "5.4 Predict" */
  readonly place: string
  readonly commands: readonly string[]
  /** The command that starts its cluster, or undefined if it needs none or starts it itself. */
  readonly cluster: string | undefined
  /** A builder types it in the cluster that runs their code. */
  readonly isInOwnCluster: boolean
}

/** Their headings may go on after a colon. */
const TYPED_PARTS = ['Predict', 'Check your work', 'More', 'Experiment']
const WATCHES = /^kubectl .*(--watch|-w)( |$)|^etcdctl watch /
const IN_BACKGROUND = / &$/
const SETS_VARIABLE = /^(export )?\w+=(\$\(.*\)|\S+)$/
/** People look again when an answer is not there yet. */
const ASKS = /^(kubectl (get|describe|logs|exec|rollout history)|docker (exec|ps)|etcdctl get) /
/** These fail without an effect if they come too early: they name a pod that a controller creates, or give up waiting. */
const NEEDS_PODS = /^kubectl (wait |label \$\(kubectl get pod )/
/** On a busy machine, too. */
export const ANSWER_WITHIN_MS = 3 * 60_000
const TEST_LIMIT_MS = 30 * 60_000
const RUNS_TESTS = /^LAB_MINE=\d npx vitest run /
const STARTS = /npm (?:start|run etcd)(?: [^\s`#]+)*/g

export function testGuideCommands(
  lab: 1 | 2 | 3 | 4 | 5 | 6,
  tools: readonly Tool[],
  outputs: Outputs,
  sampledSections: readonly string[],
): void {
  const blocks = joinAfterWatches(commandBlocks(lab))
  const clusterAt = (place: string) => blocks.findLast((block) => block.place === place)?.cluster ?? ''
  /** Those with the same cluster follow each other, because each start takes time. */
  const places = [...new Set(blocks.map(({ place }) => place))].sort((a, b) => clusterAt(a).localeCompare(clusterAt(b)))
  describeWith(tools, `the commands in the guide of lab ${lab}`, () => {
    const terminal = createTerminal(`guide${lab}-${process.pid}`)
    afterAll(() => terminal.close())

    const typedHere = places.filter((place) => !blocks.some((block) => block.place === place && block.isInOwnCluster))
    const chosen = sample(typedHere, { of: 'sections', only: sampledSections })
    it.for(chosen)('%s', { timeout: TEST_LIMIT_MS }, async (place, { skip }) => {
      const lacks = clusterAt(place).includes('--proxy-mode ipvs') ? missingForIpvs : []
      skip(lacks.length > 0, `it needs ${lacks.join(' and ')}`)
      const expected: Expected = Object.entries(outputs[place] ?? {}).flatMap(([start, shows]) =>
        [shows].flat().map((each): Expected[number] => [start, each]),
      )
      if (/Predict|Experiment/.test(place))
        expect(expected.length, 'outputs that the answer promises').toBeGreaterThan(0)
      for (const block of blocks) if (block.place === place) await terminal.type(block, expected)
      expect(expected, 'no command begins like this').toEqual([])
    })

    it('has all places and commands that the test names, also outside the sample', () => {
      expect(places).toEqual(expect.arrayContaining(Object.keys(outputs)))
      for (const [place, promised] of Object.entries(outputs)) {
        const commands = blocks.flatMap((block) => (block.place === place ? block.commands : []))
        const missing = Object.keys(promised).filter((start) => !commands.some((command) => command.startsWith(start)))
        expect(missing, place).toEqual([])
      }
    })
  })
}

export function createTerminal(cluster: string) {
  const folder = createKitFolder()
  for (const name of readdirSync(repositoryRoot)) {
    if (!name.startsWith('.') && name !== 'node_modules')
      symlinkSync(join(repositoryRoot, name), join(folder.path, name))
  }
  const environment: NodeJS.ProcessEnv = { KUBECONFIG: join(folder.path, '.cluster', cluster, 'kubeconfig') }
  const run = (command: string): CommandRun => folder.shell(command, environment)
  /** The command that started it, and how it ends. */
  let running: { readonly command: string; stop(): Promise<void> } | undefined
  let etcdPort: number | undefined

  async function succeed(command: string): Promise<void> {
    await despiteElections(async () => {
      const { exitCode, output } = run(command)
      expect(await exitCode, `${command}\n${output()}`).toBe(0)
    })
  }

  /** Deletes the data, too: the next step begins with an empty cluster. */
  async function stop(): Promise<void> {
    await running?.stop()
    running = undefined
  }

  async function start(command: string): Promise<void> {
    if (running?.command === command) return
    await stop()
    if (command.startsWith('npm run etcd')) {
      etcdPort ??= await freePort([1, 10, 11, 20, 21])
      Object.assign(environment, { ETCDCTL_API: '3', ETCDCTL_ENDPOINTS: `http://127.0.0.1:${etcdPort}` })
      const etcd = run(command.replace(/^npm run etcd( --)?/, `npm run etcd -- --client-port ${etcdPort}`))
      running = { command, stop: () => interrupt(etcd) }
      await etcd.says(/Ready/)
    } else {
      running = { command, stop: () => succeed(`npm run cluster -- down --name ${cluster} --delete-data`) }
      await succeed(ownCluster(command, cluster))
    }
  }

  return {
    start,
    async outputOf(command: string, variables: NodeJS.ProcessEnv): Promise<string> {
      const { exitCode, output } = folder.shell(ownCluster(command, cluster), { ...environment, ...variables })
      await exitCode
      return output()
    },
    async type({ commands, cluster: needed }: Block, expected: Expected): Promise<void> {
      if (needed !== undefined) await start(needed)
      const open: [run: CommandRun, command: string, shows: RegExp][] = []
      /** `SERVER=…` and `export …`: later commands see them. */
      let variables = ''
      for (const command of commands) {
        const place = expected.findIndex(([beginning]) => command.startsWith(beginning))
        const shows = place === -1 ? undefined : expected.splice(place, 1)[0]![1]
        const typed = variables + ownCluster(command, cluster)
        if (SETS_VARIABLE.test(command)) variables = `${typed}\n`
        else if (/^npm (start|run etcd)/.test(command)) await start(lastStart(command)!)
        else if (IN_BACKGROUND.test(command)) open.push([run(typed.replace(IN_BACKGROUND, '')), command, shows ?? /^/])
        else if (command === 'kill $!') await watch(...open.pop()!)
        else if (command === 'wait $!') expect(await open.at(-1)![0].exitCode).toBe(0)
        else if (WATCHES.test(command)) await watch(run(typed), command, shows ?? /./)
        else if (shows === undefined && RUNS_TESTS.test(command)) expectTestsToExist(command)
        else if (shows === undefined && NEEDS_PODS.test(command))
          await eventually(() => succeed(typed), ANSWER_WITHIN_MS)
        else if (shows === undefined) await succeed(typed)
        else await eventually(() => ask(run(typed), command, shows), ASKS.test(command) ? ANSWER_WITHIN_MS : 0)
        // This command does not stop an etcd that runs alone.
        if (command.startsWith('npm run cluster -- down') && running?.command.startsWith('npm start'))
          running = undefined
      }
      for (const each of open) await watch(...each)
      // Without --now, a pod that ignores SIGTERM would hold up each block for 30 seconds.
      if (running?.command.startsWith('npm start')) await succeed('kubectl delete deployments,pods --all --now')
    },
    async close(): Promise<void> {
      await stop()
      folder.remove()
    },
  }
}

function expectTestsToExist(command: string): void {
  for (const path of command.replace(RUNS_TESTS, '').split(' ')) {
    expect(readdirSync(join(repositoryRoot, dirname(path))), command).toContain(basename(path))
  }
}

async function ask({ exitCode, output }: CommandRun, command: string, shows: RegExp): Promise<void> {
  await exitCode
  expect(output(), command).toMatch(shows)
}

async function watch(run: CommandRun, command: string, shows: RegExp): Promise<void> {
  try {
    await eventually(() => expect(run.output(), command).toMatch(shows), ANSWER_WITHIN_MS)
  } finally {
    await interrupt(run)
  }
}

/** Ctrl-C */
export async function interrupt(run: CommandRun): Promise<void> {
  const { pid, exitCode } = run.process
  if (exitCode === null) process.kill(-pid!, 'SIGINT')
  await run.exitCode
}

/** The guides speak of the cluster "default", and experiments of "book". The test has one of its own, in the background. */
export function ownCluster(command: string, name: string): string {
  return command
    .replace(/^npm start( --)?/, `npm start -- --name ${name} --detach`)
    .replace(/^npm run (--silent )?cluster -- \w+(?!.*--name)/, `$& --name ${name}`)
    .replace(/(brain-and-muscle-|bm-|\.cluster\/|--name )(default|book)(?!\w)/g, `$1${name}`)
}

function commandBlocks(lab: number): Block[] {
  const guide = readCatalog().find(({ number }) => number === lab)!
  const [front, ...pages] = readLabPages(repositoryRoot, guide)
  const beginning = front!.markdown
  const experiment = readPage(repositoryRoot, experimentOf(guide)).replace(/^# /m, '\n## ')
  return pages.flatMap(({ id, markdown }) => {
    const step =
      markdown.replace(/^<details><summary>(?=More: )/gm, '## ') + (id === guide.core.steps.at(-1) ? experiment : '')
    return [...step.matchAll(/^( *)```(.*)\n([\s\S]*?)^ *```$/gm)].flatMap(([, indent, language, text], at, all) => {
      const above = step.slice(0, all[at]!.index)
      const part = above.slice(above.lastIndexOf('\n## ') + 4).split(/[\n:]/)[0]!
      if (!TYPED_PARTS.includes(part) || !['', 'sh'].includes(language!)) return []
      const commands = splitCommands(text!.replaceAll(`\n${indent}`, '\n').trim())
      const cluster = lastStart(above) ?? lastStart(beginning)
      // An experiment first removes the book's cluster, and starts it with its second command.
      const needsCluster =
        /(^|\$\(|\| )(kubectl|docker|npm run cluster|etcdctl) /m.test(text!) && !commands.slice(0, 2).some(lastStart)
      const isInOwnCluster = guide.core.steps.includes(id) && part === 'Predict' && needsCluster
      return [{ place: `${id} ${part}`, commands, cluster: needsCluster ? cluster : undefined, isInOwnCluster }]
    })
  })
}

/** A watch ends its block, because the reader has to press Ctrl-C. The next block needs the same pods. */
function joinAfterWatches(blocks: readonly Block[]): Block[] {
  const joined: Block[] = []
  for (const block of blocks) {
    const last = joined.at(-1)
    if (last?.place === block.place && last.cluster === block.cluster && WATCHES.test(last.commands.at(-1)!)) {
      joined.splice(-1, 1, { ...last, commands: [...last.commands, ...block.commands] })
    } else joined.push(block)
  }
  return joined
}

function lastStart(text: string): string | undefined {
  return text.match(STARTS)?.at(-1)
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
