/** The gate for pasting: the commands of all pages work as they stand, in bash and in the zsh of a Mac. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { COMMANDS } from '#cli/launch/command-list.mjs'
import { helpOf } from '#cli/launch/help.mjs'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { packedFiles } from './packed-files.ts'
import { blocksIn, commandsIn, SHELL } from './page-commands.ts'
import { blockingCommands, givesFlagToNpm, pasteProblems } from './paste-problems.ts'

const pages = packedFiles(root)
  .filter((path) => path.endsWith('.md'))
  .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }))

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
  const usages = COMMANDS.flatMap(({ file }) => helpOf(join(root, file)).match(/npm (run|start|test) .*/g) ?? [])
  expect(usages).toContainEqual(expect.stringContaining('[-- --again]'))
  expect(usages.filter((usage) => /\[-- [^[\]]*\] \[-/.test(usage))).toEqual([])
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
