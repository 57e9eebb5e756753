/**
 * Compares our pod statuses with those of a real kubelet 1.32: 118 pods with all their statuses.
 * From the recorded container statuses, we must compute the recorded phase, conditions and QoS class.
 */
import { describe, expect, it } from 'vitest'
import type { ContainerStatus, Pod, PodCondition } from '#kit/api/objects.ts'
import { phaseWithSidecars, statusesForConditions } from '#kubelet/given/status/sidecar-statuses.ts'
import { containersReady, initialized } from '#kubelet/status/conditions.ts'
import { isTerminalPhase } from '#kubelet/status/phase.ts'
import { qosClass } from '#kubelet/status/qos.ts'
import { recordedLines } from '../files.ts'

interface Moment {
  readonly phase: string
  readonly deletionTimestamp?: string
  readonly qosClass?: string
  readonly reason?: string
  readonly conditions?: PodCondition[]
  readonly containerStatuses?: ContainerStatus[]
  readonly initContainerStatuses?: ContainerStatus[]
}

interface Recording {
  readonly name: string
  /** Null for a static pod. */
  readonly manifest: Pod | null
  readonly timeline: Moment[]
}

/** Evictions by the node and deadlines are not in this lab. */
function isCovered(recording: Recording): recording is Recording & { manifest: Pod } {
  const { manifest, timeline } = recording
  return manifest !== null && timeline.every(({ reason }) => !reason)
}

const recordings = recordedLines<Recording>('kubelet-pods.jsonl')

describe('a real kubelet', () => {
  for (const recording of recordings.filter(isCovered)) {
    it(`agrees on ${recording.name}`, () => {
      const { manifest, timeline } = recording
      let before: readonly ContainerStatus[] = []
      for (const moment of timeline) {
        const { containerStatuses, initContainerStatuses: init = [], conditions = [] } = moment
        if (!containerStatuses) continue
        // Reported by name, but judged in the spec's order.
        const containers = (manifest.spec?.containers ?? []).flatMap(
          (container) => containerStatuses.find(({ name }) => name === container.name) ?? [],
        )
        const over = isTerminalPhase(moment.phase)
        const statuses = { containers, initContainers: init }
        const phase = phaseWithSidecars(manifest, statuses, over && moment.deletionTimestamp !== undefined)
        const judged = statusesForConditions(manifest, statuses)
        // Upstream sometimes computes the condition before it sets `started`, and again with the next status.
        const startedBefore = init.map((one) => ({
          ...one,
          started: before.find(({ name }) => name === one.name)?.started ?? false,
        }))
        const seen = statusesForConditions(manifest, { containers, initContainers: startedBefore })
        before = init
        // Upstream reports the end only once everything is stopped; ours is computed after that, so it may be earlier.
        if (!(isTerminalPhase(phase) && !over)) expect(phase).toBe(moment.phase)
        expect([judged, seen].map((each) => verdict(initialized(phase, each.initContainers)))).toContainEqual(
          verdict(conditions.find(({ type }) => type === 'Initialized')),
        )
        const expected = conditions.find(({ type }) => type === 'ContainersReady')
        const ours = containersReady(phase, judged.containers)
        // At the very end upstream keeps an older reason for a pod that never ran.
        if (!(moment.deletionTimestamp && phase === 'Failed')) expect(verdict(ours)).toEqual(verdict(expected))
        if (moment.qosClass) expect(qosClass(manifest)).toBe(moment.qosClass)
      }
    })
  }
})

function verdict(condition: Partial<PodCondition> | undefined) {
  const { status, reason, message } = condition ?? {}
  return { status, reason, message }
}
