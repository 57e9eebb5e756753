/**
 * Our kubelet gets the pods that a real kubelet 1.32 was recorded with. Each must reach
 * the last status before its deletion.
 *
 * The runtime is the fake one, which simulates simple commands. `not-compared.ts` lists
 * the pods that need more.
 */
import { isDeepStrictEqual } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ApiObject, ContainerStatus, Pod, PodStatus } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type Rig, startRig } from '../../../labs/05-kubelet/tests/kubelet-rig.ts'
import { recordedLines } from '../files.ts'
import { NOT_COMPARED } from './not-compared.ts'

interface Recording {
  readonly name: string
  /** Null for a static pod. */
  readonly manifest: Pod | null
  /** ConfigMaps and Secrets of the pod. */
  readonly objects?: readonly { readonly object: ApiObject & { readonly stringData?: Record<string, string> } }[]
  readonly timeline: readonly (PodStatus & { readonly deletionTimestamp?: string })[]
}

/** The images that can be pulled. */
const IMAGES = ['busybox:1', 'uid1000:1', 'localhost:5999/rbox:2']

const recordings = recordedLines<Recording>('kubelet-pods.jsonl')
const compared = recordings.filter(({ name }) => !(name in NOT_COMPARED))

describe('our kubelet', () => {
  let rig: Rig
  const statuses = new Map<string, unknown>()

  // All pods run at the same time, because many of them take some seconds.
  beforeAll(async () => {
    rig = await startRig({}, IMAGES)
    for (const { objects = [] } of compared) await createObjects(rig, objects)
    for (const one of compared) follow(rig, one, statuses).catch((error) => statuses.set(one.name, error))
  })
  afterAll(() => rig.stop())

  it('goes through all situations but those with a reason', () => {
    const names = recordings.map(({ name }) => name)
    expect(names).toEqual(expect.arrayContaining(Object.keys(NOT_COMPARED)))
  })

  for (const { name, timeline } of compared) {
    it(`does the same: ${name}`, () => expect.poll(() => statuses.get(name)).toEqual(lastStatus(timeline)))
  }
})

/** Keeps the newest status of our pod, until it is the recorded one. */
async function follow(rig: Rig, { name, manifest, timeline }: Recording, statuses: Map<string, unknown>) {
  const expected = lastStatus(timeline)
  await rig.create(name, '', manifest?.spec)
  await rig.until(name, ({ status }) => {
    const ours = summary(status)
    statuses.set(name, ours)
    return isDeepStrictEqual(ours, expected)
  })
}

async function createObjects(rig: Rig, objects: NonNullable<Recording['objects']>): Promise<void> {
  const client = rig.api.client()
  for (const { object } of objects) {
    const { stringData = {}, ...stored } = object
    const encoded = Object.entries(stringData).map(([key, value]) => [key, Buffer.from(value).toString('base64')])
    if (object.kind === 'ConfigMap') await client.create(resources.configMaps, stored, { namespace: 'default' })
    if (object.kind === 'Secret') {
      await client.create(resources.secrets, { ...stored, data: Object.fromEntries(encoded) }, { namespace: 'default' })
    }
  }
  client.close()
}

/** Before the pod was deleted. */
function lastStatus(timeline: Recording['timeline']): unknown {
  return summary(timeline.filter(({ deletionTimestamp }) => !deletionTimestamp).at(-1))
}

/** Without times, identifiers, and counts that grow. */
function summary({
  phase,
  reason,
  message,
  conditions,
  initContainerStatuses,
  containerStatuses,
}: Partial<PodStatus> = {}) {
  return {
    phase,
    reason,
    message,
    conditions: conditions
      ?.filter(({ type }) => type !== 'PodReadyToStartContainers' && type !== 'PodScheduled')
      .map((one) => [one.type, one.status, one.reason, one.message].filter(Boolean).join(' ')),
    containers: [...(initContainerStatuses ?? []), ...(containerStatuses ?? [])].map(containerSummary),
  }
}

function containerSummary({ name, state, ready, started }: ContainerStatus): string {
  const { waiting, running, terminated } = state ?? {}
  const what = waiting
    ? `waiting ${waiting.reason}`
    : running
      ? 'running'
      : `terminated ${terminated?.exitCode} ${terminated?.reason}`
  return `${name} ${what}${ready ? ' ready' : ''}${started ? ' started' : ''}`
}
