/** Replays the recorded scenarios of `our-controllers.test.ts` and `small-scenario-groups.test.ts`. */

import { expect } from 'vitest'
import { startControllerManager } from '#controllers/given/controller-manager.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createMemoryClient, type MemorySend } from '#simulators/memory-client.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { startHandler } from '#tests/apiserver/testing/handler-in-memory.ts'
import { startStandInNodes } from '../../controllers/testing/stand-in-nodes.ts'
import { recordedLines } from '../files.ts'
import { ACCEPTED } from './accepted.ts'
import { OUTCOMES, type Outcome } from './outcome.ts'
import { CLUSTER_CIDR, NODE_MONITOR_PERIOD_MS, play } from './play.ts'
import { type Group, readGroups, type Write } from './scenario-files.ts'

export const groups = readGroups()

/** "deployment" for "deployment-created-paused". */
const subjectOf = ({ scenarios }: Group) => scenarios[0]?.name.split('-')[0]

/** The largest group wins, because the last one does. */
const largest = new Map(
  [...groups].sort((a, b) => a.scenarios.length - b.scenarios.length).map((group) => [subjectOf(group), group]),
)

/** For each subject, the group with the most scenarios. */
export const mainGroups = groups.filter((group) => largest.get(subjectOf(group)) === group)

export const titled = (chosen: readonly Group[]) => chosen.map((group) => ({ name: group.scenarios[0]?.name, group }))

/**
 * Fails unless our controllers reach upstream's outcomes, and make the stored writes. With UPDATE=1, it puts the new
 * writes into the group instead of comparing them.
 */
export async function replay(group: Group): Promise<void> {
  const { startMs, options, scenarios } = group
  if (scenarios.some(({ writes }) => writes.some(({ request }) => SHOWS_A_CHOICE.test(request)))) {
    onlyForOurSolution(4, 'a certain hash of a template, or which of two EndpointSlices stays')
  }
  const recorder = new WriteRecorder()
  const clock = new VirtualClock(startMs)
  // In a simulated cluster, delays, roles and namespaces would cause other writes.
  const server = await startHandler(undefined, { clock, disabledAdmissionPlugins: ['TaintNodesByCondition'] })
  // The Events about nodes and volumes are in this namespace.
  await server.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  const client = createMemoryClient(recorder.intercept(server.sendCall, clock))
  const starting = startControllerManager({ ...OPTIONS, ...options, client, clock, log: silentLog })
  const observer = createMemoryClient(server.sendCall)
  const nodes = startStandInNodes(observer, clock)
  /** Also waits until the controllers have reacted. */
  async function advanceTo(atMs: number): Promise<void> {
    await clock.advanceAsync(Math.max(0, startMs + atMs - clock.now()))
    for (let turn = 0; turn < 3; turn++) await clock.advanceAsync(0)
  }
  try {
    for (const scenario of scenarios) {
      const facts = await play(scenario, { client: observer, send: server.sendCall, advanceTo })
      const writes = recorder.take()
      if (process.env.UPDATE) scenario.writes = writes
      expect(writes, scenario.name).toEqual(scenario.writes)
      expect(differences(scenario.name, facts), `the outcome of ${scenario.name}`).toEqual([])
    }
  } finally {
    nodes.stop()
    await (await starting).stop()
    server.stop()
  }
}

const upstream = new Map(recordedLines<Outcome>(OUTCOMES).map(({ scenario, facts }) => [scenario, facts]))

/** The facts that one side has more often than the other, except for the accepted ones. */
function differences(name: string, ours: readonly string[]): string[] {
  const theirs = upstream.get(name) ?? ['This scenario is not recorded.']
  const surplus = (facts: readonly string[], others: readonly string[]) => {
    const unmatched = Map.groupBy(others, (fact) => fact)
    return facts.filter((fact) => unmatched.get(fact)?.pop() === undefined)
  }
  const accepted = ACCEPTED.filter(({ scenario }) => scenario?.test(name) ?? true)
  return [
    ...surplus(ours, theirs).map((fact) => `ours: ${fact}`),
    ...surplus(theirs, ours).map((fact) => `upstream's: ${fact}`),
  ].filter((difference) => !accepted.some(({ text }) => text.test(difference)))
}

/** Steps 4.4 and 4.7 leave open which names these objects get, and which ones stay. */
const SHOWS_A_CHOICE = /\/(deployments|daemonsets|statefulsets)\/|^DELETE .*\/endpointslices\//

const OPTIONS = {
  nodeMonitorPeriodMs: NODE_MONITOR_PERIOD_MS,
  nodeRanges: { clusterCidr: CLUSTER_CIDR, maskSize: 24 },
  rootCertificateAuthority: 'certificate',
  signToken: () => 'a.b.c',
}

const VOLATILE = new Set(['resourceVersion', 'managedFields'])

class WriteRecorder {
  readonly #writes: { atMs: number; request: string; body: string }[] = []
  readonly #generated = new Map<string, number>()

  intercept(send: MemorySend, clock: VirtualClock): MemorySend {
    return async (request) => {
      const { method, path, body } = request
      const answer = await send({ ...request, body: this.#withName(body as ApiObject) })
      if (method !== 'GET' && answer.kind === 'object' && answer.code < 400) {
        const status = path.endsWith('/status') && (body as ApiObject).status
        const text = JSON.stringify(status ? { status } : body, (field, value) =>
          VOLATILE.has(field) ? undefined : value,
        )
        this.#writes.push({ atMs: clock.now(), request: comparable(`${method} ${path}`), body: comparable(text) })
      }
      return answer
    }
  }

  /** Generated names end with a number instead of random characters. */
  #withName(body: ApiObject | undefined): ApiObject | undefined {
    const { generateName, name } = body?.metadata ?? {}
    if (!generateName || name) return body
    const count = (this.#generated.get(generateName) ?? 0) + 1
    this.#generated.set(generateName, count)
    return { ...body, metadata: { ...body?.metadata, name: generateName + String(count).padStart(5, '0') } }
  }

  /**
   * The order of writes at the same time, and the number of updates, depend on details of the event loop: the writes are sorted, and the last
   * update of an object counts.
   */
  take(): Write[] {
    const all = this.#writes.splice(0)
    const last = new Map(all.map((write) => [write.atMs + write.request, write]))
    return all
      .filter((write) => !write.request.startsWith('PUT') || last.get(write.atMs + write.request) === write)
      .sort((a, b) => a.atMs - b.atMs || (a.request + a.body < b.request + b.body ? -1 : 1))
      .map(({ request, body }) => ({ request, body: JSON.parse(body) }))
  }
}

/** Without ids, times, and the ends of Events' names. */
function comparable(text: string): string {
  return text
    .replace(/[0-9a-f]{8}-[0-9a-f-]{27}/g, '<uid>')
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, '<time>')
    .replace(/\.[0-9a-f]{16}\b/g, '')
}
