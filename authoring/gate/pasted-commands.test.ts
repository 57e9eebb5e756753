/** The gate for pasting: the commands of all pages work as they stand, in bash and in the zsh of a Mac. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { helpOf } from '#cli/launch/help.mjs'
import { readTranscript } from '#course/guides/transcript.ts'
import { INCIDENTS } from '#incidents/list.ts'
import { scenarioOf, seedFor } from '#incidents/start.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { packedFiles } from './packed-files.ts'
import { blockingCommands, givesFlagToNpm, pasteProblems } from './paste-problems.ts'

const FENCED = /^ *```(\w*).*\n([\s\S]*?)^ *```$/gm
const COMMAND_SPAN = /(?<=`)(?:kubectl|npm|npx|git|etcdctl|docker|curl) [^`]*(?=`)/g
/** A block without a language has commands, too. Other text goes into a block of the language `text`. */
const SHELL = /^(sh|bash)?$/

const pages = packedFiles(root)
  .filter((path) => path.endsWith('.md'))
  .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }))

function blocksIn(markdown: string, languages: RegExp): string[] {
  return [...markdown.matchAll(FENCED)].filter(([, language]) => languages.test(language!)).map(([, , text]) => text!)
}

function commandsIn(markdown: string): string[] {
  const typed = blocksIn(markdown, /^console$/)
    .flatMap(readTranscript)
    .map(({ commandLines }) => commandLines.join('\n'))
  const spans = markdown.replace(FENCED, '').replaceAll('\n', ' ').match(COMMAND_SPAN) ?? []
  return [...blocksIn(markdown, SHELL), ...typed, ...spans]
}

function inAllPages(find: (markdown: string) => string[]): string[] {
  return pages.flatMap(({ path, text }) => find(text).map((found) => `${path}: ${found}`))
}

it('reads blocks, transcripts and code spans', () => {
  const page = 'Type `npm test`.\n```sh\nls\n```\n```console\n$ pwd\n/home\n```\n```yaml\na: 1\n```\n'
  expect(commandsIn(page)).toEqual(['ls\n', 'pwd', 'npm test'])
})

it('shows no command that fails on a Mac', () => {
  expect(inAllPages((page) => commandsIn(page).flatMap(pasteProblems))).toEqual([])
})

it('shows no flag without the -- before it', () => {
  const examples = ['npm run hint 3.3 --again', 'npm test -t a', 'npm start -- --small', 'npm run --silent lab | wc -l']
  expect(examples.map(givesFlagToNpm)).toEqual([true, true, false, false])
  expect(inAllPages((page) => commandsIn(page).filter(givesFlagToNpm))).toEqual([])
})

it('has no help text whose -- can be left out while a later flag stays', () => {
  const commands = readdirSync(join(root, 'cli')).filter((name) => /\.(ts|mjs)$/.test(name))
  const usages = commands.flatMap((name) => helpOf(join(root, 'cli', name)).match(/npm (run|start|test) .*/g) ?? [])
  expect(usages).toContainEqual(expect.stringContaining('[-- --again]'))
  expect(usages.filter((usage) => /\[-- [^[\]]*\] \[-/.test(usage))).toEqual([])
})

it.each(INCIDENTS)('shows no such command in the hints and the debrief of $id', (incident) => {
  for (const cause of incident.causes) {
    const { hints, debrief, repairs } = scenarioOf(incident, seedFor(incident, cause)).scenario
    const shownRepair = Object.values(repairs).slice(0, 1)
    const commands = [...hints.flatMap(commandsIn), ...debrief.path.map(({ command }) => command), ...shownRepair]
    expect(commands.flatMap(pasteProblems), cause).toEqual([])
  }
})

it('ends a block after a command that runs until Ctrl-C', () => {
  expect(blockingCommands('npm start\nkubectl get pods -w &\nkubectl get pods -w')).toEqual(['npm start'])
  const servers = ['npm run guide -- --serve', 'npm run finale', 'npm run dashboard', 'npm run cluster -- open hello']
  expect(blockingCommands([...servers, 'kubectl get pods'].join('\n'))).toEqual(servers)
  expect(inAllPages((page) => blocksIn(page, SHELL).flatMap(blockingCommands))).toEqual([])
})

it('has only plain words in the commands of the README, so that cmd.exe reads them in the same way', () => {
  const commands = commandsIn(readFileSync(join(root, 'README.md'), 'utf8'))
  expect(commands).toContain('npm run lab 3\n')
  for (const line of commands.flatMap((each) => each.trim().split('\n')))
    expect(line).toMatch(/^(npm|kubectl) [\w .:/-]+$/)
})

it.each([
  'npm run lesson   # start here',
  'kubectl get pods -o jsonpath={.items[0].metadata.name}',
  'curl http://localhost/api?watch=1',
  'kubectl create role all --verb=*',
  'echo ===',
  'kubectl set resources deployment idle --requests=cpu=$(nproc)',
  'kubectl get pods | tac',
  'sed -i s/a/b/ web.yaml',
  'kubectl get pods -l "!canary"',
  'docker run "$IMAGE:latest"',
  "FLAGS='-o wide'\nkubectl get pods $FLAGS",
])('refuses %j', (commands) => {
  expect(pasteProblems(commands)).toHaveLength(1)
})

it.each([
  "kubectl get pods -l '!canary' -o jsonpath='{.items[*].metadata.name}'",
  'kubectl exec client -- wget -qO- $IP:8080',
  'npx tsx -e "\nimport { Queue } from \'#scheduler/queue.ts\'"',
  'sort logs/etcd-*.log; echo $?; kill $!',
])('accepts %j', (commands) => {
  expect(pasteProblems(commands)).toEqual([])
})
