/** Step 4.6: heartbeats, taints and eviction. */
import { describe, expect } from 'vitest'
import { reconcileEviction, reconcileNode } from '#controllers/given/nodes/reconcile.ts'
import * as evictionModule from '#controllers/nodes/eviction.ts'
import * as heartbeatModule from '#controllers/nodes/heartbeat.ts'
import * as taintsModule from '#controllers/nodes/taints.ts'
import type { Lease, Node, NodeCondition, Pod, Taint, Toleration } from '#kit/api/objects.ts'
import { listsOf } from '#testing/all-inputs.ts'
import { expectEqual } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { checkSequences } from '#testing/sequences.ts'
import { ago, NOW, NOW_MS, node, pod, stored } from './support/objects.ts'

const { evictionTimeMs, tolerates } = withFrozenInputs(evictionModule)
const { conditionsWhenSilent, observeHeartbeat } = withFrozenInputs(heartbeatModule)
const { wantedTaints } = withFrozenInputs(taintsModule)

const UNREACHABLE = 'node.kubernetes.io/unreachable'
const NOT_READY = 'node.kubernetes.io/not-ready'
const DISK_PRESSURE = 'node.kubernetes.io/disk-pressure'
const lease = (renewTime: string) => stored('Lease', 'n1', { spec: { renewTime } }) as Lease
const GRACE_MS = 50_000
/** The node with other fields in one of its conditions. */
const changed = (one: Node, type: string, fields: Partial<NodeCondition>): Node => ({
  ...one,
  status: { conditions: one.status?.conditions?.map((each) => (each.type === type ? { ...each, ...fields } : each)) },
})
const words = (taints: readonly Taint[] | undefined) => taints?.map(({ key, effect }) => `${key} ${effect}`)

describe('a heartbeat', () => {
  const FIELDS = ['renewTime', 'lastHeartbeatTime of Ready', 'lastHeartbeatTime of NetworkUnavailable'] as const

  labTest(
    'is each write of renewTime or lastHeartbeatTime',
    {
      scenario:
        'A node is checked four times: for the first time; unchanged; with a new renewTime in its Lease; with a new lastHeartbeatTime in its condition Ready.',
      rule: 'sinceMs is the time of the last check that found a sign of life, or of the first check.',
      source: 'kubernetes node_lifecycle_controller.go: tryUpdateNodeHealth (probeTimestamp)',
    },
    () => {
      const one = node('n1', 'True')
      const first = observeHeartbeat(undefined, one, lease(ago(20)), 1_000)
      const isNodeTime = first.sinceMs > NOW_MS / 2
      expect(isNodeTime ? 'a time that the node wrote' : first.sinceMs, 'sinceMs after a first check at 1000 ms').toBe(
        1_000,
      )
      const second = observeHeartbeat(first, one, lease(ago(20)), 2_000)
      const third = observeHeartbeat(second, one, lease(ago(10)), 3_000)
      const reported = changed(one, 'Ready', { lastHeartbeatTime: ago(0) })
      const fourth = observeHeartbeat(third, reported, lease(ago(10)), 4_000)
      expect({
        'first check, at 1000 ms': first.sinceMs,
        'unchanged, at 2000 ms': second.sinceMs,
        'new renewTime, at 3000 ms': third.sinceMs,
        'new lastHeartbeatTime, at 4000 ms': fourth.sinceMs,
      }).toEqual({
        'first check, at 1000 ms': 1_000,
        'unchanged, at 2000 ms': 1_000,
        'new renewTime, at 3000 ms': 3_000,
        'new lastHeartbeatTime, at 4000 ms': 4_000,
      })
      const unknown = changed(one, 'Ready', { status: 'Unknown', lastTransitionTime: NOW })
      noteRule('Only what the kubelet writes into these two fields is a sign of life.')
      noteInput('after the first check, the status of Ready becomes Unknown')
      expect(observeHeartbeat(first, unknown, lease(ago(20)), 2_000).sinceMs).toBe(1_000)
      noteRule('A node without a Lease and without conditions is observed like any other.')
      noteInput('such a node, at 1000 ms and at 2000 ms')
      const bare = stored('Node', 'n1', {}) as Node
      const once = observeHeartbeat(undefined, bare, undefined, 1_000)
      expect(observeHeartbeat(once, bare, undefined, 2_000).sinceMs).toBe(1_000)
    },
  )

  labTest(
    'does not depend on the clock of the node',
    {
      scenario: 'The clock of the node is two hours slow. It renews its Lease regularly, with times of two hours ago.',
      rule: 'A node whose kubelet renews its Lease is alive, whatever its clock shows.',
      source: 'kubernetes node_lifecycle_controller.go: "monitoring node status by its own clock"',
    },
    () => {
      let heartbeat = observeHeartbeat(undefined, node('n1', 'True'), lease('2025-12-31T22:00:00Z'), NOW_MS)
      heartbeat = observeHeartbeat(heartbeat, node('n1', 'True'), lease('2025-12-31T22:00:10Z'), NOW_MS + 10_000)
      const isSilent = conditionsWhenSilent(node('n1', 'True'), heartbeat, NOW_MS + 20_000, GRACE_MS) !== undefined
      expect(isSilent ? 'dead' : 'alive', 'the node, 10 s after its last heartbeat').toBe('alive')
      noteRule('A new lastHeartbeatTime is a sign of life, also after the clock was set back.')
      noteScenario(
        'A node is checked at 1000 ms and at 2000 ms. At the second check, its lastHeartbeatTime is an hour earlier.',
      )
      const reportedAt = (time: string) => changed(node('n1', 'True'), 'Ready', { lastHeartbeatTime: time })
      const first = observeHeartbeat(undefined, reportedAt(ago(20)), lease(ago(20)), 1_000)
      expect(observeHeartbeat(first, reportedAt(ago(3620)), lease(ago(20)), 2_000).sinceMs, 'sinceMs').toBe(2_000)
    },
  )

  labTest(
    'is noticed in either field, whatever the other field says',
    {
      scenario:
        'A new node has no Lease and no conditions. The clock of its kubelet is set forward and back, and others write to the node, too.',
      rule: 'sinceMs is the time of the last check at which renewTime or the lastHeartbeatTime of Ready had changed, or of the first check.',
      source: 'kubernetes node_lifecycle_controller.go: tryUpdateNodeHealth',
    },
    (context) =>
      checkSequences(context, {
        count: 30,
        length: 10,
        draw: (random) => ({
          fields: FIELDS.filter(() => random.chance(0.35)),
          time: random.pick(['11:00:00', '12:00:00', '12:00:01', '13:00:00']),
          status: random.pick(['True', 'False', 'Unknown']),
        }),
        play(checks, tell) {
          const written = new Map<(typeof FIELDS)[number], string>()
          let latestRenewTime = ''
          let heartbeat: heartbeatModule.Heartbeat | undefined
          let aliveMs = 5_000
          for (const [index, { fields, time, status }] of checks.entries()) {
            const nowMs = (index + 1) * 5_000
            const before = new Map(written)
            for (const field of fields) {
              tell(`${field} says ${time}`)
              written.set(field, `2026-01-01T${time}Z`)
            }
            const hasChanged = (field: (typeof FIELDS)[number]) => written.get(field) !== before.get(field)
            const renewTime = written.get('renewTime')
            const isLater = renewTime !== undefined && renewTime > latestRenewTime
            if (isLater) latestRenewTime = renewTime
            if (isLater || hasChanged('lastHeartbeatTime of Ready')) aliveMs = nowMs
            const conditions = [
              { type: 'Ready', status, lastHeartbeatTime: written.get('lastHeartbeatTime of Ready') },
              {
                type: 'NetworkUnavailable',
                status: 'False',
                lastHeartbeatTime: written.get('lastHeartbeatTime of NetworkUnavailable'),
              },
            ].filter(({ lastHeartbeatTime }) => lastHeartbeatTime)
            const reported = stored('Node', 'n1', { status: { conditions } }, { resourceVersion: `${index}` }) as Node
            tell(`check at ${nowMs} ms, Ready is ${written.has('lastHeartbeatTime of Ready') ? status : 'missing'}`)
            heartbeat = observeHeartbeat(heartbeat, reported, renewTime ? lease(renewTime) : undefined, nowMs)
            // A renewTime that was set back may count, or be missed as in Kubernetes.
            if (hasChanged('renewTime') && heartbeat.sinceMs === nowMs) aliveMs = nowMs
            expectEqual(heartbeat.sinceMs, aliveMs, 'sinceMs')
          }
        },
      }),
  )
})

describe('a node without heartbeats', () => {
  const heard = { seen: 'any text', sinceMs: NOW_MS - GRACE_MS - 1 }

  labTest(
    'keeps its conditions within the grace period',
    {
      scenario: 'The last heartbeat was exactly 50 s ago, and the grace period is 50 s.',
      rule: 'The conditions change only after more than the grace period.',
      source: 'kube-controller-manager --node-monitor-grace-period',
    },
    () => {
      expect(
        conditionsWhenSilent(node('n1', 'True'), { ...heard, sinceMs: NOW_MS - GRACE_MS }, NOW_MS, GRACE_MS),
      ).toBeUndefined()
      noteRule('The grace period is the argument graceMs.')
      noteInput('the last heartbeat was 11 s ago, and the grace period is 10 s')
      expect(
        conditionsWhenSilent(node('n1', 'True'), { ...heard, sinceMs: NOW_MS - 11_000 }, NOW_MS, 10_000),
      ).toHaveLength(4)
    },
  )

  labTest(
    'gets the status Unknown for the conditions of its kubelet',
    {
      scenario:
        'The node has sent no heartbeat for longer than the grace period. It also has a condition that its kubelet does not report.',
      rule: 'These conditions become Unknown now, and keep their lastHeartbeatTime. Other conditions stay as they are.',
      source: 'kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go',
    },
    () => {
      const one = node('n1', 'True')
      const foreign = { type: 'NetworkUnavailable', status: 'False' }
      const conditions = conditionsWhenSilent(
        { ...one, status: { conditions: [...one.status!.conditions!, foreign] } },
        heard,
        NOW_MS,
        GRACE_MS,
      )
      expect(conditions?.map(({ type, status }) => `${type} ${status}`)).toEqual([
        'MemoryPressure Unknown',
        'DiskPressure Unknown',
        'PIDPressure Unknown',
        'Ready Unknown',
        'NetworkUnavailable False',
      ])
      expect(conditions?.[3]).toEqual({
        type: 'Ready',
        status: 'Unknown',
        lastHeartbeatTime: ago(30),
        lastTransitionTime: NOW,
        reason: 'NodeStatusUnknown',
        message: 'Kubelet stopped posting node status.',
      })
      noteRule('A condition that does not exist is added at the end.')
      noteInput('all conditions are Unknown, but PIDPressure is missing')
      const known = conditions!.filter(({ type }) => type !== 'PIDPressure')
      const added = conditionsWhenSilent({ ...one, status: { conditions: known } }, heard, NOW_MS, GRACE_MS)
      expect(added?.at(-1), 'a single one that is missing').toMatchObject({ type: 'PIDPressure', status: 'Unknown' })
      noteRule('If nothing would change, the result is undefined. Other conditions never change.')
      noteInput('the four conditions are Unknown, and NetworkUnavailable is False')
      expect(conditionsWhenSilent({ ...one, status: { conditions } }, heard, NOW_MS, GRACE_MS)).toBeUndefined()
    },
  )

  labTest(
    'is updated only once',
    {
      scenario: 'All four conditions are Unknown already.',
      rule: 'If nothing would change, the result is undefined.',
      source: 'kubernetes node_lifecycle_controller.go: tryUpdateNodeHealth',
    },
    () => {
      const once = conditionsWhenSilent(node('n1', 'True'), heard, NOW_MS - 5_000, 0)
      expect(
        conditionsWhenSilent({ ...node('n1', 'True'), status: { conditions: once! } }, heard, NOW_MS, GRACE_MS),
      ).toBeUndefined()
      noteRule('If only some conditions are Unknown already, the others still change.')
      for (const type of ['MemoryPressure', 'Ready']) {
        noteInput(`only ${type} is Unknown already`)
        const partly = changed(node('n1', 'True'), type, { status: 'Unknown' })
        const conditions = conditionsWhenSilent(partly, heard, NOW_MS, GRACE_MS)
        expect(conditions?.map(({ status }) => status)).toEqual(['Unknown', 'Unknown', 'Unknown', 'Unknown'])
      }
    },
  )

  labTest(
    'gets all four conditions if it never reported any',
    {
      scenario: 'A Node object has no conditions.',
      rule: 'They are added in the order of REPORTED_BY_KUBELET: Unknown, with the reason NodeStatusNeverUpdated, and the creation time of the node as lastHeartbeatTime.',
      source: 'kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go',
    },
    () => {
      const silent = stored('Node', 'n1', { spec: {}, status: {} }) as Node
      const conditions = conditionsWhenSilent(silent, heard, NOW_MS, GRACE_MS)
      expect(conditions?.map(({ type }) => type)).toEqual(['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'])
      expect(conditions?.[0]).toMatchObject({
        status: 'Unknown',
        reason: 'NodeStatusNeverUpdated',
        message: 'Kubelet never posted node status.',
        lastHeartbeatTime: ago(3600),
      })
    },
  )
})

describe('taints', () => {
  const added = { timeAdded: NOW }
  /** The NoExecute taint of a new problem may come at the first check, too. */
  const withoutEarly = (key: string, taints: readonly Taint[] | undefined) =>
    taints?.filter((taint) => taint.key !== key || taint.effect !== 'NoExecute')

  labTest(
    'follow the conditions: first NoSchedule, at the next check NoExecute',
    {
      scenario: 'The condition Ready of a node is Unknown, or False. The node is checked three times, every 5 seconds.',
      rule: 'First, no new pods come to the node. Then the pods that are there are evicted.',
      source: 'kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go',
    },
    () => {
      for (const [ready, key] of [
        ['Unknown', UNREACHABLE],
        ['False', NOT_READY],
      ] as const) {
        const check = (taints: Taint[], nowMs: number) =>
          wantedTaints(node('n1', ready, { spec: { taints } }), false, nowMs)
        const noSchedule = { key, effect: 'NoSchedule', timeAdded: ago(5) }
        const noExecute = { key, effect: 'NoExecute', timeAdded: NOW }
        noteRule('At the first check, the node gets NoSchedule, with a timeAdded of now.')
        noteInput(`Ready is ${ready}, and the node has no taint`)
        expect(withoutEarly(key, check([], NOW_MS - 5_000))).toEqual([noSchedule])
        noteRule(
          'From the second check on, the pods are evicted: NoExecute is added, with a timeAdded of now. The first taint keeps its time.',
        )
        noteInput(`Ready is ${ready}, and the node has the NoSchedule taint`)
        expect(check([noSchedule], NOW_MS)).toEqual([noSchedule, noExecute])
        noteRule('If the node has exactly the right taints, in any order, the result is undefined.')
        noteInput(`Ready is ${ready}, and the node has both taints, NoExecute first`)
        expect(check([noExecute, noSchedule], NOW_MS + 5_000)).toBeUndefined()
      }
      noteRule('The node gets our taint, whatever taints others have set. New taints come last.')
      noteInput('Ready is Unknown; the node has dedicated:NoSchedule and unreachable:PreferNoSchedule')
      const taints = [
        { key: 'dedicated', effect: 'NoSchedule' },
        { key: UNREACHABLE, effect: 'PreferNoSchedule' },
      ]
      const result = wantedTaints(node('n1', 'Unknown', { spec: { taints } }), false, NOW_MS)
      expect(withoutEarly(UNREACHABLE, result)).toEqual([
        ...taints,
        { key: UNREACHABLE, effect: 'NoSchedule', ...added },
      ])
    },
  )

  labTest(
    'show each problem of the node',
    {
      scenario: 'Ready is False, DiskPressure is True, and the node is cordoned.',
      rule: 'Ready False gives not-ready, Ready Unknown gives unreachable. Each kind of pressure and spec.unschedulable have their own taint.',
      source: 'kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go',
    },
    () => {
      const one = node('n1', 'False', { spec: { unschedulable: true } })
      const taints = wantedTaints(changed(one, 'DiskPressure', { status: 'True' }), false, NOW_MS)
      expect(words(withoutEarly(NOT_READY, taints))?.sort()).toEqual([
        `${DISK_PRESSURE} NoSchedule`,
        `${NOT_READY} NoSchedule`,
        'node.kubernetes.io/unschedulable NoSchedule',
      ])
    },
  )

  labTest(
    'for memory pressure have the effect NoSchedule only',
    {
      scenario: 'A ready node has the condition MemoryPressure, and the NoSchedule taint for it.',
      rule: 'Only not-ready and unreachable also get NoExecute. Under pressure, the kubelet itself chooses which pods to evict.',
      source: 'kubernetes node_lifecycle_controller.go: UnreachableTaintTemplate and NotReadyTaintTemplate',
    },
    () => {
      const taints = [{ key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule', timeAdded: ago(60) }]
      const one = node('n1', 'True', { spec: { taints } })
      const pressed = changed(one, 'MemoryPressure', { status: 'True' })
      expect({ 'taints to write': wantedTaints(pressed, false, NOW_MS) }).toEqual({
        'taints to write': undefined,
      })
    },
  )

  labTest(
    'are removed with the condition, but only ours',
    {
      scenario:
        'A ready node still has both taints for unreachable. It also has three taints of users: one of them has the same key, and one has the effect NoExecute.',
      rule: 'Taints that are not ours (isOurs) always stay.',
      source: 'kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go',
    },
    () => {
      const users: Taint[] = [
        { key: 'dedicated', value: 'db', effect: 'NoSchedule' },
        { key: UNREACHABLE, effect: 'PreferNoSchedule' },
        { key: 'maintenance', effect: 'NoExecute' },
      ]
      const ours = ['NoSchedule', 'NoExecute'].map((effect) => ({ key: UNREACHABLE, effect, timeAdded: ago(60) }))
      const one = node('n1', 'True', { spec: { taints: [users[0]!, ...ours, users[1]!, users[2]!] } })
      expect(wantedTaints(one, false, NOW_MS)).toEqual(users)
      noteRule('If nothing has to change, the result is undefined.')
      noteInput('a ready node with only the taints of users')
      expect(wantedTaints(node('n1', 'True', { spec: { taints: users } }), false, NOW_MS)).toBeUndefined()
      noteRule('If the last taint must go, the result is an empty list. Undefined would mean that nothing changes.')
      noteInput('a ready node with only the two taints for unreachable')
      expect(wantedTaints(node('n1', 'True', { spec: { taints: ours } }), false, NOW_MS)).toEqual([])
    },
  )

  labTest(
    'change when an unreachable node reports that it is not ready',
    {
      scenario: 'The condition Ready changes from Unknown to False, or the other way round.',
      rule: 'One NoExecute taint replaces the other in the same check. A check without one would cancel the evictions.',
      source: 'kubernetes node_lifecycle_controller.go: processTaintBaseEviction',
    },
    () => {
      for (const [ready, from, to] of [
        ['False', UNREACHABLE, NOT_READY],
        ['Unknown', NOT_READY, UNREACHABLE],
      ] as const) {
        const check = (...effects: string[]) => {
          noteInput(`Ready is ${ready}; the node has ${from} with ${effects.join(' and ')}`)
          const taints = effects.map((effect) => ({ key: from, effect, timeAdded: ago(60) }))
          return wantedTaints(node('n1', ready, { spec: { taints } }), false, NOW_MS)
        }
        expect(words(check('NoSchedule', 'NoExecute'))?.sort()).toEqual([`${to} NoExecute`, `${to} NoSchedule`])
        expect(withoutEarly(to, check('NoSchedule'))).toEqual([{ key: to, effect: 'NoSchedule', ...added }])
      }
    },
  )

  labTest(
    'never have the effect NoExecute if no node is ready',
    {
      scenario: 'No node of the cluster sends heartbeats. This one already has a NoExecute taint.',
      rule: 'Probably our own network is broken, and not every node. So no pod is evicted, and the NoExecute taint is removed.',
      source: 'kubernetes node_lifecycle_controller.go: handleDisruption (full disruption)',
    },
    () => {
      const ours = ['NoSchedule', 'NoExecute'].map((effect) => ({ key: UNREACHABLE, effect, timeAdded: ago(60) }))
      const taints = wantedTaints(node('n1', 'Unknown', { spec: { taints: ours } }), true, NOW_MS)
      expect(taints?.map(({ effect }) => effect)).toEqual(['NoSchedule'])
      expect(wantedTaints(node('n1', 'Unknown', { spec: { taints } }), true, NOW_MS)).toBeUndefined()
      const users = [{ key: 'maintenance', effect: 'NoExecute' }]
      noteRule('Even if no node is ready, NoSchedule is added, and the taints of users stay.')
      noteInput('no node is ready; this one is Unknown, and has only maintenance:NoExecute')
      expect(words(wantedTaints(node('n1', 'Unknown', { spec: { taints: users } }), true, NOW_MS))).toEqual([
        'maintenance NoExecute',
        `${UNREACHABLE} NoSchedule`,
      ])
    },
  )
})

describe('a toleration', () => {
  const taint: Taint = { key: 'k', value: 'v', effect: 'NoExecute' }
  labTest(
    'matches if its key, value and effect match, as far as it has them',
    {
      scenario: 'The taint is k=v:NoExecute. A pod may have any toleration.',
      rule: 'Equal, the default, compares the value; Exists does not. A missing value is "".',
      source: 'k8s.io/api core/v1 toleration.go: ToleratesTaint',
    },
    () => {
      const matches = (toleration: Toleration, of = taint) => {
        noteInput({ toleration, taint: of })
        return tolerates(toleration, of)
      }
      const withoutValue = { key: 'k', effect: 'NoExecute' }
      expect(matches({ key: 'k', operator: 'Equal', value: 'v', effect: 'NoExecute' })).toBe(true)
      expect(matches({ key: 'k', value: 'v', effect: 'NoExecute' })).toBe(true)
      expect(matches({ key: 'k', operator: 'Exists', effect: 'NoExecute' })).toBe(true)
      expect(matches({ key: 'k', value: 'other', effect: 'NoExecute' })).toBe(false)
      expect(matches(withoutValue)).toBe(false)
      expect(matches(withoutValue, withoutValue)).toBe(true)
      expect(matches({ ...withoutValue, value: '' }, withoutValue)).toBe(true)
      expect(matches(withoutValue, { ...withoutValue, value: '' })).toBe(true)
      noteRule('The effects must be equal. A missing or empty effect matches every effect.')
      expect(matches({ key: 'k', value: 'v' })).toBe(true)
      expect(matches({ key: 'k', value: 'v', effect: '' })).toBe(true)
      expect(matches({ key: 'k', value: 'v', effect: 'NoSchedule' })).toBe(false)
      expect(matches({ operator: 'Exists', effect: 'NoSchedule' })).toBe(false)
      noteRule('The keys must be equal. A missing or empty key matches every key, but only with the operator Exists.')
      expect(matches({ key: 'other', operator: 'Exists' })).toBe(false)
      expect(matches({ key: 'other', value: 'v' })).toBe(false)
      expect(matches({ operator: 'Exists' })).toBe(true)
      expect(matches({ key: '', operator: 'Exists' })).toBe(true)
      expect(matches({}, withoutValue)).toBe(false)
    },
  )
})

describe('eviction', () => {
  const seen = NOW_MS - 1_000
  const taints: Taint[] = [{ key: UNREACHABLE, effect: 'NoExecute', timeAdded: ago(10) }]
  const tolerating = (...tolerations: object[]) => pod('a', { node: 'n1', spec: { tolerations } })
  const lasting = (tolerationSeconds: number) => ({
    key: UNREACHABLE,
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds,
  })
  const inWords = (timeMs: number | undefined) => {
    if (timeMs === undefined) return 'never'
    if (timeMs === seen) return 'at seenMs, 1 s ago'
    const seconds = (timeMs - NOW_MS) / 1000
    return seconds < 0 ? `${-seconds} s ago` : `in ${seconds} s`
  }
  const leaves = (one: Pod, onNode: readonly Taint[]) => inWords(evictionTimeMs(one, onNode, seen))

  labTest(
    'happens at once if the pod does not tolerate a taint',
    {
      scenario: 'One pod has no tolerations. Another one tolerates only one of two taints.',
      rule: 'A pod must tolerate every NoExecute taint to stay.',
      source: 'kubernetes taint_eviction.go: processPodOnNode',
    },
    () => {
      noteInput('a pod without tolerations')
      expect(leaves(pod('a'), taints)).toBe(inWords(seen))
      noteInput('a pod that tolerates only the first of two taints')
      const two = [...taints, { key: 'k', effect: 'NoExecute' }]
      expect(leaves(tolerating(lasting(300)), two)).toBe(inWords(seen))
      noteInput('a pod that tolerates the first of two taints for ever, and not the second')
      expect(leaves(tolerating({ key: UNREACHABLE, operator: 'Exists' }), two)).toBe(inWords(seen))
      noteInput('a pod without tolerations; a NoSchedule taint comes before the NoExecute taint')
      expect(leaves(pod('a'), [{ key: 'k', effect: 'NoSchedule' }, ...taints])).toBe(inWords(seen))
    },
  )

  labTest(
    'happens tolerationSeconds after seenMs',
    {
      scenario: 'A pod tolerates a taint for a limited time. seenMs was 1 s ago.',
      rule: 'The time counts from seenMs, however old the taint is. Otherwise, each new pod on a node with an old taint would be evicted at once.',
      source: 'kubernetes taint_eviction.go: processPodOnNode',
    },
    () => {
      noteInput('a taint from 10 s ago, tolerated for 300 s')
      expect(leaves(tolerating(lasting(300)), taints)).toBe('in 299 s')
      noteInput('a taint without timeAdded, tolerated for 4 s')
      const users = [{ key: 'k', effect: 'NoExecute' }]
      expect(leaves(tolerating({ key: 'k', operator: 'Exists', tolerationSeconds: 4 }), users)).toBe('in 3 s')
      noteRule('A negative tolerationSeconds counts as 0.')
      noteInput('a taint that is tolerated for -5 s')
      expect(leaves(tolerating(lasting(-5)), taints), 'negative means at once').toBe(inWords(seen))
      const matchingLater = tolerating({ key: 'other', operator: 'Exists' }, lasting(60), lasting(5), {
        operator: 'Exists',
      })
      noteRule('Of several tolerations that match, the first one counts.')
      noteInput('one for another key, then matching ones for 60 s, 5 s and for ever')
      expect(leaves(matchingLater, taints)).toBe('in 59 s')
    },
  )

  labTest(
    'never happens without tolerationSeconds, nor for other effects',
    {
      scenario: 'A node has one taint, which is no reason for the pod to leave.',
      rule: 'Without tolerationSeconds, the pod may stay forever. The first matching toleration counts. Only NoExecute evicts pods.',
      source: 'kubernetes helper: GetMatchingTolerations',
    },
    () => {
      expect({
        'tolerates for ever': leaves(tolerating({ operator: 'Exists' }), taints),
        'a NoSchedule taint': leaves(pod('a'), [{ key: 'k', effect: 'NoSchedule' }]),
        'the first that matches is for ever': leaves(tolerating({ operator: 'Exists' }, lasting(5)), taints),
      }).toEqual({
        'tolerates for ever': 'never',
        'a NoSchedule taint': 'never',
        'the first that matches is for ever': 'never',
      })
      noteInput('a PreferNoSchedule taint')
      expect(leaves(pod('a'), [{ key: 'k', effect: 'PreferNoSchedule' }])).toBe('never')
    },
  )

  labTest(
    'happens at once with a toleration of 0 seconds',
    {
      scenario: 'The taint is 10 s old. The toleration of the pod has tolerationSeconds: 0.',
      rule: 'Only a toleration without tolerationSeconds never ends. One of 0 seconds ends at seenMs.',
      source: 'kubernetes pkg/controller/tainteviction/taint_eviction.go: getMinTolerationTime',
    },
    () => {
      expect(leaves(tolerating(lasting(0)), taints)).toBe(inWords(seen))
    },
  )

  labTest(
    'happens when the first toleration ends',
    {
      scenario: 'A node has two taints, and the pod tolerates both.',
      rule: 'The earliest end counts: the pod must tolerate all taints to stay.',
      source: 'kubernetes taint_eviction.go: getMinTolerationTime',
    },
    () => {
      const two = [...taints, { key: 'k', effect: 'NoExecute', timeAdded: ago(10) }]
      const patient = tolerating(lasting(300), { key: 'k', operator: 'Exists', tolerationSeconds: 60 })
      noteInput('both taints are 10 s old; one is tolerated for 300 s, and the other for 60 s')
      expect(leaves(patient, two)).toBe('in 59 s')
      const older = [{ key: UNREACHABLE, effect: 'NoExecute', timeAdded: ago(290) }, two[1]!]
      noteInput('the taint that is tolerated for 300 s is 290 s old')
      expect(leaves(patient, older)).toBe('in 59 s')
      const partly = tolerating(
        { key: UNREACHABLE, operator: 'Exists' },
        { key: 'k', operator: 'Exists', tolerationSeconds: 60 },
      )
      noteInput('the first taint is tolerated for ever, and the second one for 60 s')
      expect(leaves(partly, two)).toBe('in 59 s')
    },
  )

  labTest(
    'follows the first toleration that matches each taint',
    {
      scenario:
        'The taint a=1:NoExecute was added 10 s ago, and b:NoExecute just now. There is also a NoSchedule taint.',
      rule: '`tolerates` says whether a toleration matches. One toleration can match several taints.',
      source: 'kubernetes helper: GetMatchingTolerations',
    },
    () => {
      const onNode = [
        { key: 'b', effect: 'NoExecute', timeAdded: NOW },
        { key: 'a', effect: 'NoSchedule', timeAdded: ago(60) },
        { key: 'a', value: '1', effect: 'NoExecute', timeAdded: ago(10) },
      ]
      // `ends` has the taints that the toleration matches, each with the seconds that it lasts.
      const kinds: { toleration: Toleration; ends: Record<string, number> }[] = [
        { toleration: { operator: 'Exists' }, ends: { a: Infinity, b: Infinity } },
        { toleration: { operator: 'Exists', tolerationSeconds: 100 }, ends: { a: 100, b: 100 } },
        { toleration: { key: 'a', value: '1', tolerationSeconds: 200 }, ends: { a: 200 } },
        { toleration: { key: 'b', tolerationSeconds: 30 }, ends: { b: 30 } },
        { toleration: { key: 'a', value: '2', tolerationSeconds: 5 }, ends: {} },
        { toleration: { key: 'a', operator: 'Exists', effect: 'NoSchedule' }, ends: {} },
      ]
      for (const list of listsOf(kinds, 2)) {
        const tolerations = list.map(({ toleration }) => toleration)
        noteInput({ tolerations })
        const left = ['a', 'b'].flatMap((key) => list.find(({ ends }) => key in ends)?.ends[key] ?? [])
        const endMs = left.length < 2 ? seen : seen + Math.min(...left) * 1000
        expectEqual(leaves(tolerating(...tolerations), onNode), endMs === Infinity ? 'never' : inWords(endMs))
      }
    },
  )

  labTest(
    'marks the pod, and then deletes it',
    {
      scenario: 'The toleration of one pod has ended, that of another pod has not.',
      rule: 'First the pod gets the condition DisruptionTarget, which says why. Then it is deleted, with its uid as a precondition.',
      source: 'KEP-3329',
    },
    () => {
      const one = node('n1', 'Unknown', { spec: { taints } })
      const world = { pod: tolerating(lasting(5)), node: one, timerMs: NOW_MS, nowMs: NOW_MS }
      const { actions } = reconcileEviction(world)
      expect(actions.map((action) => action.do)).toEqual(['note', 'patch', 'delete'])
      expect(actions[1]).toMatchObject({
        patch: {
          metadata: { uid: 'uid-a' },
          status: { conditions: [{ type: 'DisruptionTarget', reason: 'DeletionByTaintManager' }] },
        },
      })
      expect(reconcileEviction({ ...world, pod: tolerating(lasting(60)), timerMs: undefined })).toEqual({
        actions: [],
        timerMs: NOW_MS + 60_000,
        requeueAfterMs: 60_000,
      })
    },
  )
})

labTest(
  'a dead node is handled step by step',
  {
    scenario:
      'A node with a ready pod has sent no heartbeat for too long. Each decision is carried out before the next one.',
    rule: 'First the conditions become Unknown; then the pods become not ready, and the node gets NoSchedule; then it gets NoExecute; then there is nothing more to do.',
    source: 'kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go',
  },
  () => {
    let one = node('n1', 'True')
    let pods = [pod('a', { node: 'n1', readyFor: 60 })]
    let heartbeat = observeHeartbeat(undefined, one, undefined, NOW_MS - 60_000)
    const checks: string[][] = []
    for (let check = 0; check < 4; check++) {
      const world = { node: one, lease: undefined, pods, heartbeat, noneReady: false, nowMs: NOW_MS, graceMs: GRACE_MS }
      const decision = reconcileNode(world)
      heartbeat = decision.heartbeat
      checks.push(
        decision.actions.map((action) => ('resource' in action ? `${action.do} ${action.resource}` : action.do)),
      )
      for (const action of decision.actions) {
        if (action.do === 'update') one = action.object as typeof one
        if (action.do === 'patch' && action.resource === 'pods') pods = [pod('a', { node: 'n1' })]
        if (action.do === 'patch' && action.resource === 'nodes')
          one = { ...one, spec: (action.patch as { spec: object }).spec }
      }
    }
    // If NoExecute came with NoSchedule, the third check has nothing to write.
    expect(checks.toSpliced(2, 1), 'the writes of the checks 1, 2 and 4').toEqual([
      ['update nodes'],
      ['patch pods', 'patch nodes'],
      [],
    ])
    expect(words(one.spec?.taints)?.sort()).toEqual([`${UNREACHABLE} NoExecute`, `${UNREACHABLE} NoSchedule`])
  },
)

const TAINTS_OF_USERS: readonly Taint[] = [
  { key: 'maintenance', effect: 'NoExecute' },
  { key: 'maintenance', value: 'disk', effect: 'NoSchedule', timeAdded: ago(60) },
  { key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' },
  { key: DISK_PRESSURE, effect: 'NoExecute' },
]

labTest(
  'after any sequence of checks, the taints show the problems that the node has now',
  {
    scenario: 'A node is checked every 5 seconds, and each result is written. Users add taints, too.',
    rule: 'A problem has NoSchedule from its first check on. not-ready and unreachable have NoExecute from their second at the latest, and at once if one replaces the other that had it, unless no node is ready. A taint keeps its place and its timeAdded.',
    source: 'kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go',
  },
  (context) =>
    checkSequences(context, {
      count: 30,
      length: 10,
      draw: (random) => ({
        ready: random.pick(['True', 'False', 'False', 'Unknown', 'Unknown'] as const),
        cordoned: random.chance(0.3),
        diskIsFull: random.chance(0.3),
        ofUser: random.chance(0.3) ? random.pick(TAINTS_OF_USERS) : undefined,
        othersReady: random.chance(0.7),
      }),
      play(checks, tell) {
        let taints: Taint[] = []
        const ofUsers: Taint[] = []
        for (const [index, { ready, cordoned, diskIsFull, ofUser, othersReady }] of checks.entries()) {
          if (ofUser && !ofUsers.includes(ofUser)) {
            tell(`a user adds ${ofUser.key}:${ofUser.effect}`)
            ofUsers.push(ofUser)
            taints = [...taints, ofUser]
          }
          const noneReady = !othersReady && ready !== 'True'
          const facts = [cordoned && 'cordoned', diskIsFull && 'DiskPressure', noneReady && 'no node is ready']
          tell([`Ready is ${ready}`, ...facts.filter(Boolean)].join(', '))
          const problem = { True: undefined, False: NOT_READY, Unknown: UNREACHABLE }[ready]
          const expected = words(ofUsers)!
          if (diskIsFull) expected.push(`${DISK_PRESSURE} NoSchedule`)
          if (cordoned) expected.push('node.kubernetes.io/unschedulable NoSchedule')
          if (problem) expected.push(`${problem} NoSchedule`)

          const before = taints
          const one = node('n1', ready, { spec: { taints, unschedulable: cordoned } })
          const result = wantedTaints(
            changed(one, 'DiskPressure', { status: diskIsFull ? 'True' : 'False' }),
            noneReady,
            NOW_MS + index * 5_000,
          )
          taints = result ?? before
          const has = (list: Taint[], key: string | undefined) => words(list)!.includes(`${key} NoExecute`)
          const mustEvict = checks[index - 1]?.ready === ready || has(before, NOT_READY) || has(before, UNREACHABLE)
          if (problem && !noneReady && (mustEvict || has(taints, problem))) expected.push(`${problem} NoExecute`)
          expectEqual(words(taints)?.sort(), expected.sort(), 'the taints after the last check')
          const old = before.filter(({ key, effect }) => expected.includes(`${key} ${effect}`))
          expectEqual(taints.slice(0, old.length), old, 'the taints that stay')
          for (const { timeAdded } of taints.slice(old.length))
            expectEqual(timeAdded, ago(-index * 5), 'timeAdded of a new taint')
          if (String(words(taints)) === String(words(before)))
            expectEqual(result, undefined, 'the result, if nothing changes')
        }
      },
    }),
)

labTest(
  'the time of an eviction is right for each combination of up to three taints',
  {
    scenario: 'A node has NoExecute taints. All times are in seconds after seenMs.',
    rule: 'A pod leaves at seenMs if it does not tolerate some taint, and otherwise when its first toleration ends.',
    source: 'kubernetes taint_eviction.go: getMinTolerationTime',
  },
  () => {
    const kinds = [
      { added: -10, tolerated: 'forever', ends: Infinity },
      { added: -10, tolerated: 60, ends: 60 },
      { added: -280, tolerated: 300, ends: 300 },
      { added: -90, tolerated: 45, ends: 45 },
      { added: undefined, tolerated: 30, ends: 30 },
      { added: -10, tolerated: 'not at all', ends: 0 },
    ]
    for (const list of listsOf(kinds, 3)) {
      const taints = list.map(({ added }, index) => ({
        key: `k${index}`,
        effect: 'NoExecute',
        ...(added && { timeAdded: ago(-added) }),
      }))
      const tolerations = list.flatMap(({ tolerated }, index) => {
        if (tolerated === 'not at all') return []
        return {
          key: `k${index}`,
          operator: 'Exists',
          ...(typeof tolerated === 'number' && { tolerationSeconds: tolerated }),
        }
      })
      noteInput(list.map(({ added, tolerated }) => ({ added, tolerated })))
      const timeMs = evictionTimeMs({ spec: { containers: [], tolerations } }, taints, NOW_MS)
      const expected = tolerations.length < taints.length ? 0 : Math.min(...list.map(({ ends }) => ends))
      expectEqual(
        timeMs === undefined ? 'never' : (timeMs - NOW_MS) / 1000,
        expected === Infinity ? 'never' : expected,
        'when the pod leaves',
      )
    }
  },
)
