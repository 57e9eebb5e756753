/**
 * The guides' blocks of commands for a cluster, in the terminal of the page. A block that gets a button must end, and
 * print no error but the one that the guide is about.
 *
 * @module-tag slow
 */

import { describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { type LabPage, readLabPages } from '#course/guides/guide-files.ts'
import { REGISTRY } from '#course/registry.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createCluster } from '#simulation/cluster.ts'
import { scriptOf, whyNotRunnable } from '#simulation/terminal/can-run.ts'
import { exampleFiles } from '#simulation/terminal/example-files.ts'
import { createTerminal } from '#simulation/terminal/terminal.ts'
import { sample } from '#testing/sampling.ts'
import { forPage } from '../markdown/runnable-blocks.ts'

/** The errors that the guides are about. Any other one fails its block. */
const INTENDED: Readonly<Record<string, RegExp>> = {
  '2.1 Predict': /cannot watch resource "pods"/,
  '2.2 Predict': /Precondition failed: UID/,
  '2.5 Predict': /does not match template/,
  '2.8 Predict': /may not be specified when strategy/,
  '2.11 Predict': /attempting to grant RBAC permissions/,
  '2.15 Check your work': /conflict/,
  '2.16 Check your work': /would violate the pod's disruption budget/,
  '2.18 Check your work': /failed calling webhook/,
  '4.13 Predict': /cannot delete DaemonSet-managed Pods/,
  '6.11 Check your work': /Connection refused/,
}
const REMARK = /^(Warning: |No resources found|Found \d+ pods|Defaulted container|command terminated)/
/** Then the reader presses Ctrl-C. */
const LAST_WATCH_MS = 20_000

/** An experiment is for a real cluster, so the page gives its commands no button. */
const isForPage = ({ step }: { step: string }) => !/(Experiment|See it)$/.test(step)

const files = exampleFiles()
const guides = readCatalog().map((lab) => ({
  lab: lab.name,
  blocks: readLabPages(repositoryRoot, lab).flatMap(blocksOf).filter(isForPage),
}))
const canRun = ({ script }: { script: string }) => whyNotRunnable(script, Object.keys(files)) === undefined

it('runs at least nine in ten of the blocks that use kubectl', () => {
  const all = guides.flatMap(({ blocks }) => blocks)
  const others = all
    .filter((block) => !canRun(block))
    .map(({ step, script }) => `${step}: ${whyNotRunnable(script, Object.keys(files))}`)
  console.log(`${all.length - others.length} of ${all.length} blocks run. The others:\n${others.join('\n')}`)
  expect(others.length / all.length).toBeLessThanOrEqual(0.1)
})

describe.each(guides.filter(({ blocks }) => blocks.some(canRun)))('$lab', ({ blocks }) => {
  const steps = [...new Set(blocks.filter(canRun).map(({ step }) => step))]
  const sampledSections = sample(steps, { of: 'sections', first: 3 })
  it.each(sampledSections)('%s', async (step) => {
    const cluster = await createCluster({ nodes: 2, leaderElection: false, ...REGISTRY })
    let [output, errors] = ['', [] as string[]]
    const write = (text: string, stream: string) => {
      output += text
      if (stream === 'stderr' && !REMARK.test(text)) errors.push(text)
    }
    let interrupt = new AbortController()
    let endMs = 0
    const sleep = async (ms: number) => (cluster.elapsedMs < endMs ? cluster.run(ms) : interrupt.abort())
    const terminal = createTerminal({ cluster, files, sleep })
    for (const { script } of blocks.filter((block) => block.step === step && canRun(block))) {
      const endsWatching = /(watch\b| -w\b).*$/.test(script) || script.includes(' &\n')
      interrupt = new AbortController()
      endMs = cluster.elapsedMs + (endsWatching ? 3 : 10) * LAST_WATCH_MS
      const exitCode = await terminal.run(script, { write, signal: interrupt.signal })
      if (!endsWatching) expect(exitCode, `it hangs:\n${output}`).not.toBe(130)
      await cluster.run(2_000)
    }

    expect(
      errors.filter((text) => !INTENDED[step]?.test(text)),
      output,
    ).toEqual([])
    expect(output).toMatch(INTENDED[step] ?? /./)
  })
})

function blocksOf({ id, markdown }: LabPage): { step: string; script: string }[] {
  return [...markdown.matchAll(/^ *```(.*)\n([\s\S]*?)^ *```$/gm)]
    .filter(([, language, text]) => /^(sh)?$/.test(language!) && text!.includes('kubectl '))
    .map(({ 2: text, index }) => ({
      step: `${id} ${markdown.slice(0, index).split('\n## ').at(-1)!.split(/[\n:]/)[0]}`,
      script: scriptOf(forPage(text!)),
    }))
}
