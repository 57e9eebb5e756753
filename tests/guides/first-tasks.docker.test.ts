/**
 * Follows the first tasks of labs 3 to 6 as their guides tell it: starts the cluster, saves the guide's draft, types the
 * commands that show its harm, saves right code, and types the commands that show the cure.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag early
 */
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { $ } from 'zx'
import { outsideOfTests } from '#authoring/gate/command-line.ts'
import { type Lab, readCatalog } from '#course/catalog.ts'
import { coreSteps } from '#course/core.ts'
import { tasksOf } from '#course/runner/parts/parts.ts'
import { generateStub } from '#course/stubs/generate-stub.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { eventually } from '#testing/eventually.ts'
import { sample } from '#testing/sampling.ts'
import { describeWith } from '#testing/tools.ts'
import { createLearnersCopy } from '#tests/testing/learners-copy.ts'
import { watchedCluster } from '#tests/testing/watched-cluster.ts'
import { ANSWER_WITHIN_MS } from './guide-commands.ts'

/** What the last commands of points 3 and 5 must print, by the lab's number. */
const PROMISED: Readonly<Record<number, { readonly harm: RegExp; readonly cure: RegExp }>> = {
  3: {
    harm: /photos-\S+ +1\/1 +Running/,
    cure: /Pending.*0\/2 nodes are available: 2 Insufficient example\.com\/gpu/s,
  },
  4: { harm: /replicaset\.apps\/shop-\w+ +[012] /, cure: /apps\/mailer-\w+ +1 +1 +1 .*apps\/shop-\w+ +3 +3 +3 /s },
  5: { harm: /CrashLoopBackOff +1 .*back-off (40s|\dm)/s, cure: /CrashLoopBackOff +3 .*back-off 40s restarting/s },
  6: { harm: /download timed out/, cure: /^( *\d+ Socks & Co\..*\n){3}$/ },
}
/** These commands change nothing, so a reader repeats them until the cluster has caught up. */
const LOOKS = /^kubectl (get|exec) /

const labs = readCatalog().filter(({ core }) => core.firstTask?.clusterNeeds)
const read = (path: string) => readFileSync(join(repositoryRoot, path), 'utf8')

describeWith(['docker', 'kubectl'], 'the first task', () => {
  const chosen = sample(labs, { of: 'labs', only: ['3', '6'] }, ({ number }) => String(number))

  it.each(chosen)('of lab $number shows its harm and its cure', { timeout: 900_000 }, async (lab) => {
    const root = createLearnersCopy()
    const name = `first-${process.pid}`
    const cluster = watchedCluster(root, name, outsideOfTests())
    onTestFinished(async () => {
      await cluster.command('down', '--delete-data')
      rmSync(root, { recursive: true, force: true, maxRetries: 10 })
    })
    const [start, setVariable] = blocksOf(lab, 1, 'sh')
    async function type(commands: readonly string[]): Promise<string> {
      const script = [setVariable, ...commands].join('\n').replace(/(?<=brain-and-muscle-|\.cluster\/)default/g, name)
      const { exitCode, stdout, stderr } = await $({ cwd: root, nothrow: true, quiet: true })`bash -e -c ${script}`
      expect(exitCode, `${script}\n${stderr}`).toBe(0)
      return stdout
    }
    async function follow(block: string, promised: RegExp): Promise<void> {
      const commands = block.split('\n')
      const looks = commands.filter((command) => LOOKS.test(command))
      await type(commands.filter((command) => !looks.includes(command)))
      await eventually(async () => expect(await type(looks)).toMatch(promised), ANSWER_WITHIN_MS)
    }
    const { file, draft, right } = codeOf(lab)
    const part = lab.core.firstTask!.part

    await cluster.start(...start!.replace(/^npm start -- | --watch$/g, '').split(' '))
    cluster.save(file, draft)
    await cluster.says(/runs? your new code/)
    await cluster.says(new RegExp(`Fault in ${part}`))
    await follow(blocksOf(lab, 3, 'sh')[0]!, PROMISED[lab.number]!.harm)

    cluster.save(file, right)
    await cluster.says(/runs? your new code/)
    await cluster.says(/Your first task is done/)
    const [cure, cleanUp] = blocksOf(lab, 5, 'sh')
    await follow(cure!, PROMISED[lab.number]!.cure)
    await type([cleanUp!])
  })
})

/** The blocks of one language under a numbered point of the first task. */
function blocksOf(lab: Lab, point: number, language: string): string[] {
  const opening = read(coreSteps(lab)[0]!.guide!)
    .split(/^## /m)
    .find((section) => section.startsWith('Your first task'))!
  const text = opening.split(/^\*\*\d\. /m)[point]!
  return [...text.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)\\n\`\`\`$`, 'gms'))].map(([, code]) => code!)
}

/** The file of the first task: with the guide's draft, and with our solution of only that part. */
function codeOf(lab: Lab): { file: string; draft: string; right: string } {
  const part = lab.core.firstTask!.part
  const { file } = tasksOf(repositoryRoot, lab).find(({ symbol }) => symbol === part)!
  const solution = solutionFile(file)
  const withParts = (...written: string[]) =>
    generateStub(read(solution), solution, file, (_, symbol) => written.includes(symbol)).text!
  const blocks = blocksOf(lab, 2, 'ts')
  const body = blocks.pop()!
  const stubCall = new RegExp(`throw new NotImplemented\\(\\s*'[\\d.]+',\\s*'${part}',[^)]*\\)`)
  return { file, draft: [...blocks, withParts().replace(stubCall, () => body)].join('\n'), right: withParts(part) }
}
