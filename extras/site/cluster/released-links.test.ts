/**
 * Links that the playground of a release has made, with the pods that it showed for them. Generated names and the
 * scheduler's choices may differ from those.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { momentIn } from './moment-link.ts'
import { plainScenario } from './serve-cluster.ts'
import { Session } from './session.ts'

interface ReleasedLink {
  readonly what: string
  readonly hash: string
  readonly pods: readonly string[]
}

const LINKS: ReleasedLink[] = ['df213787', '2ad227ea'].flatMap((release) =>
  JSON.parse(readFileSync(new URL(`links-${release}.fixture.json`, import.meta.url), 'utf8')),
)

function describePod({ metadata, spec, status }: Pod): string {
  return `${metadata?.name} ${spec?.nodeName} ${status?.phase}${metadata?.deletionTimestamp ? ' leaving' : ''}`
}

const withoutSuffixAndNode = (pod: string) => pod.replace(/(-\w{5})? node-\d/, '')

it.each(LINKS)('shows the same pods in the same states for a link that $what', async ({ hash, pods }) => {
  const moment = await momentIn(hash)
  const session = await Session.start(plainScenario({}), moment, false)
  await session.replay(Number.POSITIVE_INFINITY, () => {})
  const shown = session.cluster.list<Pod>(resources.pods).map(describePod)
  expect(shown.map(withoutSuffixAndNode).sort()).toEqual(pods.map(withoutSuffixAndNode).sort())
})
