/**
 * Types the commands of a chapter's transcripts on a real cluster. Each must print exactly what the chapter shows,
 * unless the test gives a pattern for it, because it prints something like an address or a time. Then both the real
 * output and the chapter's must match that pattern.
 */
import { readdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { readTranscript } from '#course/guides/transcript.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { eventually } from '#testing/eventually.ts'
import { inInstalledWording } from '#tests/recordings/kubectl/older-wording.ts'
import { createKitFolder } from '#tests/testing/kit-folder.ts'
import { ANSWER_WITHIN_MS, createSecondTerminal, ownName } from './second-terminal.ts'

/** By a part of the command. If several commands contain that part, each has its own pattern, in their order. */
export type Patterns = Readonly<Record<string, RegExp | readonly RegExp[]>>

/** A reader would repeat these until the answer is there. */
const MAY_REPEAT = /^(kubectl (get|describe|wait|logs|exec|auth)|docker (ps|top|run|exec)) /
const ASSIGNMENT = /^\w+=/

/** With these commands, an experiment depends on no earlier one, and leaves the reader's own cluster alone. */
const FRESH_CLUSTER = `npm run cluster -- down --name book --delete-data
npm start -- --name book --detach
export KUBECONFIG=.cluster/book/kubeconfig
`

type UnusedPatterns = { part: string; pattern: RegExp }[]

/** @returns what the commands have printed */
export async function typeChapter(source: string, patterns: Patterns): Promise<string> {
  const unused = Object.entries(patterns).flatMap(([part, all]) => [all].flat().map((pattern) => ({ part, pattern })))
  const [opening = '', ...experiments] = readFileSync(join(repositoryRoot, source), 'utf8').split(FRESH_CLUSTER)
  expect(commandsIn(opening), "commands before the start of the book's cluster").toEqual([])
  const outputs: string[] = []
  for (const experiment of experiments) outputs.push(await typeExperiment(experiment, unused))
  expect(unused, 'patterns without a command').toEqual([])
  return outputs.join('\n')
}

/** Starts an empty cluster. Each pattern that a command uses is removed from `unused`. */
async function typeExperiment(markdown: string, unused: UnusedPatterns): Promise<string> {
  const folder = createKitFolder()
  for (const name of readdirSync(repositoryRoot)) {
    if (!name.startsWith('.') && name !== 'node_modules')
      symlinkSync(join(repositoryRoot, name), join(folder.path, name))
  }
  const terminal = await createSecondTerminal(folder.path)
  const outputs: string[] = []
  try {
    // With one member, no election can cost a request.
    await terminal.type([FRESH_CLUSTER.trim().replace('--detach', '--etcd-members 1 --detach')])
    for (const { command, shown } of commandsIn(markdown)) {
      if (ASSIGNMENT.test(command)) {
        await terminal.assign(command)
        continue
      }
      const at = unused.findIndex(({ part }) => command.includes(part))
      const pattern = at === -1 ? undefined : unused.splice(at, 1)[0]!.pattern
      if (pattern) expect(shown, `the chapter's output of ${command}`).toMatch(pattern)
      const typeAndCompare = async () => {
        const output = normalized((await terminal.run(command)).output)
        if (pattern) expect(output, command).toMatch(pattern)
        else expect(inInstalledWording(output), command).toBe(inInstalledWording(shown))
        outputs.push(output)
      }
      await eventually(typeAndCompare, MAY_REPEAT.test(command) ? ANSWER_WITHIN_MS : 0)
    }
    return outputs.join('\n')
  } finally {
    await terminal.leavePage().finally(() => {
      terminal.close()
      folder.remove()
    })
  }
}

function commandsIn(markdown: string): { command: string; shown: string }[] {
  return [...markdown.matchAll(/^```console\n(\$ [\s\S]*?)^```$/gm)]
    .flatMap(([, transcript]) => readTranscript(transcript!))
    .map(({ commandLines, outputLines }) => ({ command: commandLines.join('\n'), shown: outputLines.join('\n') }))
}

function normalized(output: string): string {
  return output.replaceAll(ownName('book'), 'book').replace(/ +$/gm, '').trimEnd()
}
