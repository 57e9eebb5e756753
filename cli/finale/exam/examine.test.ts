/**
 * The examination in its thread, on files of a learner.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { stripAnsi } from '#terminal/layout.ts'
import { examine } from './examine.ts'
import { takeExam, USUAL_SEEDS } from './take-exam.ts'

const CONTROLLERS = 'labs/04-controllers/src/small-controllers.ts'
const PROXY = 'labs/06-kube-proxy/src/small-proxy.ts'
const RIGHT_PROXY = "export { runProxy } from '../../../solutions/06-kube-proxy/small-proxy.ts'"

/** It asks for the Lease before it gives up a node, and waits again if that fails. It misses an outage that ends sooner. */
const HASTY_CONTROLLERS = `
import { resources } from '#kit/api/resources.ts'
import { pause } from '#kit/contracts/clock.ts'
import { createControlLoop } from '#kit/client/control-loop.ts'
import { runControllers as runOurs } from '../../../solutions/04-controllers/small-controllers.ts'

export async function runControllers(context) {
  const { client, clock, signal } = context
  void runOurs(context)
  const loop = createControlLoop(context)
  const leases = await loop.cache(resources.leases)
  const pods = await loop.cache(resources.pods)
  const seen = new Map()
  for (; ; await pause(clock, 1000, signal)) {
    for (const { metadata, spec } of leases()) {
      if (seen.get(metadata.name)?.time !== spec.renewTime) seen.set(metadata.name, { time: spec.renewTime, atMs: clock.now() })
      const last = seen.get(metadata.name)
      if (clock.now() - last.atMs < 45_000) continue
      const live = await client.get(resources.leases, metadata).catch(() => undefined)
      last.atMs = clock.now()
      if (live?.spec.renewTime !== last.time) continue
      for (const pod of pods().filter((pod) => pod.spec.nodeName === metadata.name)) {
        await loop.attempt('evicting', () => client.delete(resources.pods, pod.metadata))
      }
    }
  }
}`

async function reportOn(files: Record<string, string>, seeds: readonly number[]): Promise<string> {
  const printed: string[] = []
  expect(await examine(new Map(Object.entries(files)), seeds, (text) => printed.push(text))).toBe(false)
  return stripAnsi(printed.join(' ')).replace(/\s+/g, ' ')
}

it('fails controllers that give up healthy nodes after an outage, and names only their file', {
  timeout: 0,
}, async () => {
  const report = await reportOn({ [PROXY]: RIGHT_PROXY, [CONTROLLERS]: HASTY_CONTROLLERS }, USUAL_SEEDS)
  expect(report).toContain('A rule is broken: No healthy node loses its pods.')
  expect(report).toMatch(/lead there: At [\d.]+ s, for \d+ s: the API server is down/)
  expect(report).toMatch(/Who wrote what: .*sent a heartbeat.*kube-controller-manager updated Pod .*deletionTimestamp/)
  expect(report).toContain(`The mistake is in ${CONTROLLERS}.`)
  expect(report).toMatch(/To repeat this run: npm run finale -- --exam --seed \d+/)
})

it('ends a loop that never waits, and names its line', { timeout: 0 }, async () => {
  const report = await reportOn({ [PROXY]: 'export async function runProxy() {\n  for (;;) {}\n}' }, [1])
  expect(report).toContain(`The loop in runProxy at ${PROXY}:2 does not end`)
  expect(report).toContain(`The mistake is in ${PROXY}.`)
})

it.each([
  [{ seed: '1', seeds: '2' }, 'but not both'],
  [{ seeds: '0' }, '--seeds'],
  [{ seed: 'x' }, '--seed'],
])('refuses the flags %o', async (flags, message) => {
  await expect(takeExam(repositoryRoot, flags)).rejects.toThrow(message)
})
