/** Step 2.16 ★: counting together, quotas and disruption budgets. */
import { describe, expect } from 'vitest'
import * as disruptionsModule from '#apiserver/counting/disruptions.ts'
import type { QuotaStore } from '#apiserver/counting/quotas.ts'
import * as quotasModule from '#apiserver/counting/quotas.ts'
import type { Pod, PodDisruptionBudget, ResourceQuota, Stored } from '#kit/api/objects.ts'
import type { Amounts } from '#kit/counting/amounts.ts'
import { type Random, seeds } from '#simulators/random.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectRefusal, expectRows, NOW, randomFor, stored } from './fixtures.ts'

const { mayGoUnhealthy, servesNobody, takeDisruption } = withFrozenInputs(disruptionsModule)
const { addedBy, chargeAll, chargeQuota } = withFrozenInputs(quotasModule)

const QUOTA = 'apiserver pkg/admission/plugin/resourcequota/controller.go'
const EVICTION = 'kubernetes pkg/registry/core/pod/storage/eviction.go'

function quota(hard: Record<string, string>, used: Record<string, string>, name = 'q'): Stored<ResourceQuota> {
  return stored({ name }, { kind: 'ResourceQuota', spec: { hard }, status: { hard, used } }) as Stored<ResourceQuota>
}

type BudgetStatus = NonNullable<PodDisruptionBudget['status']>

/** Three of three pods are healthy and two have to be, unless the test says otherwise. */
function budget(status: Partial<BudgetStatus> = {}, spec: object = {}): Stored<PodDisruptionBudget> {
  const numbers = { disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3 }
  return stored(
    { name: 'b', generation: 2 },
    { kind: 'PodDisruptionBudget', spec, status: { observedGeneration: 2, ...numbers, ...status } },
  ) as Stored<PodDisruptionBudget>
}

const evictWith = (status: Partial<BudgetStatus>) => takeDisruption(budget(status), 'web-1', NOW)

function pod(phase: string, ready?: string, metadata: object = {}): Stored<Pod> {
  const conditions = ready && [
    { type: 'PodScheduled', status: 'True' },
    { type: 'Ready', status: ready },
  ]
  return stored({ ...metadata }, { status: { phase, ...(conditions && { conditions }) } }) as unknown as Stored<Pod>
}

/**
 * A place for one object each that many change at once, with optimistic concurrency; every read and write takes a random while,
 * so that who is first differs from seed to seed.
 */
function racetrack<T>(objects: Map<string, T>, random: Random) {
  const aWhile = async () => {
    for (let steps = random.below(6); steps > 0; steps--) await Promise.resolve()
  }
  const read = async (name: string): Promise<T> => {
    await aWhile()
    const found = objects.get(name)
    if (found === undefined) throw new Error(`there is no ${name}`)
    return found
  }
  const update = async (name: string, decide: (current: T) => T): Promise<void> => {
    for (;;) {
      const seen = await read(name)
      const wanted = decide(seen)
      await aWhile()
      if (objects.get(name) !== seen) continue
      objects.set(name, wanted)
      return
    }
  }
  return { read, update }
}

describe('a quota', () => {
  labTest(
    'is charged with what a write adds',
    {
      scenario:
        'A claim of 3Gi is created; it grows to 5Gi; a Service changes from NodePort with two ports to ClusterIP.',
      rule: 'A creation adds its whole usage. An update adds only increases.',
      source: `${QUOTA} (CheckRequest: SubtractWithNonNegativeResult, RemoveZeros)`,
    },
    () => {
      const small = { persistentvolumeclaims: '1', 'requests.storage': '3Gi' }
      expect({
        created: addedBy(small),
        grown: addedBy({ ...small, 'requests.storage': '5Gi' }, small),
        'given back': addedBy(
          { services: '1', 'services.nodeports': '0' },
          { services: '1', 'services.nodeports': '2' },
        ),
        'of nothing': addedBy({ services: '1', 'services.nodeports': '0' }),
      }).toEqual({
        created: small,
        grown: { 'requests.storage': '2Gi' },
        'given back': {},
        'of nothing': { services: '1' },
      })
      expectRows(
        ({ usage, before }: { usage: Amounts; before: Amounts }) => addedBy(usage, before),
        [
          [{ usage: { cpu: '1', memory: '1Gi' }, before: { cpu: '250m', memory: '2Gi' } }, { cpu: '750m' }],
          [{ usage: { pods: '1' }, before: { services: '1' } }, { pods: '1' }],
        ],
      )
    },
  )

  labTest(
    'allows usage up to exactly the limit',
    {
      scenario:
        'Two of three pods, 1500m of 2 CPUs and one of five Services are used. A new pod requests 500m of CPU, and memory, which has no limit.',
      rule: 'Only what the quota limits is counted, and exactly the limit is allowed. Amounts are quantities: 1500m and 500m are 2. What is used by others stays on record.',
      source: `${QUOTA} (CheckRequest: Mask, Add, LessThanOrEqual)`,
    },
    () => {
      const before = quota(
        { pods: '3', 'requests.cpu': '2', services: '5' },
        { pods: '2', 'requests.cpu': '1500m', services: '1' },
      )
      const copy = structuredClone(before)
      const outcome = chargeQuota(before, { pods: '1', 'requests.cpu': '500m', 'requests.memory': '1Gi' })
      const { hard } = before.status ?? {}
      expect(outcome).toEqual({
        fits: true,
        quota: { ...before, status: { hard, used: { pods: '3', 'requests.cpu': '2', services: '1' } } },
      })
      expect(before, 'the quota that was passed in').toEqual(copy)
    },
  )

  labTest(
    'refuses more than the limit, and names the exceeded limits',
    {
      scenario: 'Three of three pods and 100m of 1 CPU are used. A new pod requests 200m of CPU.',
      rule: 'A write is refused if the used amount plus the requested amount is above the limit.',
      source: `${QUOTA} (CheckRequest: "exceeded quota")`,
    },
    () => {
      const full = quota({ pods: '3', 'requests.cpu': '1' }, { pods: '3', 'requests.cpu': '100m' })
      const outcome = chargeQuota(full, { pods: '1', 'requests.cpu': '200m' })
      expect({ fits: outcome.fits }).toEqual({ fits: false })
      noteRule('The message has the requested amount, the used amount and the limit, but only for exceeded resources.')
      expect(outcome).toEqual({
        fits: false,
        why: 'exceeded quota: q, requested: pods=1, used: pods=3, limited: pods=3',
      })
      const both = quota({ pods: '3', 'requests.cpu': '1' }, { pods: '3', 'requests.cpu': '900m' }, 'tight')
      expect(chargeQuota(both, { pods: '1', 'requests.cpu': '0.2' })).toEqual({
        fits: false,
        why: 'exceeded quota: tight, requested: pods=1,requests.cpu=200m, used: pods=3,requests.cpu=900m, limited: pods=3,requests.cpu=1',
      })
      noteRule('A limit of 0 is a limit, and a quota without a status limits nothing.')
      const podFits = (status: Stored<ResourceQuota>['status']) => chargeQuota({ ...full, status }, { pods: '1' }).fits
      expectRows(podFits, [
        [{ hard: { pods: '0' }, used: { pods: '0' } }, false],
        [{ hard: { pods: '0' } }, false],
        [{ hard: { pods: '1' }, used: { pods: '0' } }, true],
        [undefined, true],
      ])
    },
  )

  labTest(
    'that is already exceeded refuses only the resources that it limits',
    {
      scenario: 'Five pods are used when the limit is lowered to three. A ConfigMap is created, then a pod.',
      rule: 'A limit may be lower than the current usage. That refuses only the writes that add to this amount.',
      source: `${QUOTA} (CheckRequest: maskedNewUsage)`,
    },
    () => {
      const over = quota({ pods: '3', configmaps: '9' }, { pods: '5', configmaps: '1' })
      const fits = (name: string) => chargeQuota(over, { [name]: '1' }).fits
      expect({ 'a ConfigMap fits': fits('configmaps'), 'a pod fits': fits('pods') }).toEqual({
        'a ConfigMap fits': true,
        'a pod fits': false,
      })
    },
  )

  labTest(
    'applies the limits in its status, not those in its spec',
    {
      scenario:
        'An administrator has just raised the limit from two pods to nine, and added one for Secrets; two pods are used.',
      rule: 'A new limit applies only when the controller has counted the usage: only then does `used` have the same resources.',
      source: `${QUOTA} (CheckRequest: resourceQuota.Status.Hard)`,
    },
    () => {
      const changed: Stored<ResourceQuota> = {
        ...quota({ pods: '2' }, { pods: '2' }),
        spec: { hard: { pods: '9', secrets: '1' } },
      }
      expect({
        'a pod': chargeQuota(changed, { pods: '1' }),
        'a Secret': chargeQuota(changed, { secrets: '1' }),
      }).toEqual({
        'a pod': { fits: false, why: 'exceeded quota: q, requested: pods=1, used: pods=2, limited: pods=2' },
        'a Secret': { fits: true, quota: changed },
      })
    },
  )

  labTest(
    'is not charged if another quota is full',
    {
      scenario: 'Two quotas count pods. The first has room, the second is full.',
      rule: 'If one quota is full from the start, no other is charged. Otherwise, a client that tries again every second would use it up.',
      source: `${QUOTA} (checkQuotas, phases 1 and 3)`,
    },
    async () => {
      const quotas = new Map([
        ['roomy', quota({ pods: '10' }, { pods: '0' }, 'roomy')],
        ['full', quota({ pods: '1' }, { pods: '1' }, 'full')],
      ])
      const store: QuotaStore = {
        read: async (name) => quotas.get(name)!,
        async update(name, decide) {
          quotas.set(name, decide(quotas.get(name)!))
        },
      }
      const why = await chargeAll(['roomy', 'full'], { pods: '1' }, store)
      expect({ why, used: quotas.get('roomy')?.status?.used }).toEqual({
        why: 'exceeded quota: full, requested: pods=1, used: pods=1, limited: pods=1',
        used: { pods: '0' },
      })
      noteRule('If all quotas have room, each of them is charged once.')
      quotas.set('other', quota({ pods: '10' }, { pods: '5' }, 'other'))
      expect(await chargeAll(['roomy', 'other'], { pods: '1' }, store), 'the reason').toBeUndefined()
      expect(quotas.get('roomy')?.status?.used, 'roomy, which had 0').toEqual({ pods: '1' })
      expect(quotas.get('other')?.status?.used, 'the other, which had 5').toEqual({ pods: '6' })
    },
  )

  labTest(
    'is decided again if it has changed',
    {
      scenario:
        'The quota had room when it was read, but it is full at the first update, and has room again at the second one. Then the other way round.',
      rule: 'A refused pod is not counted, and an admitted pod is counted once, whatever other servers do in between.',
      source: `${QUOTA} (checkQuotas: retries)`,
    },
    async () => {
      const free = quota({ pods: '2' }, { pods: '1' })
      const full = quota({ pods: '2' }, { pods: '2' })
      let lastLook = free
      /** The outcome when the update reads these versions, one after the other. */
      const whenShown = async (...versions: Stored<ResourceQuota>[]) => {
        let kept = free
        const why = await chargeAll(
          ['q'],
          { pods: '1' },
          {
            read: async () => free,
            async update(_name, decide) {
              for (const version of versions) {
                lastLook = version
                kept = decide(version)
              }
            },
          },
        )
        return { why, used: kept.status?.used?.pods }
      }
      const refused = 'exceeded quota: q, requested: pods=1, used: pods=2, limited: pods=2'
      const fullThenFree = await whenShown(full, free)
      // A `decide` that throws gives up at the full quota, and never sees the free one.
      const hasGivenUp = lastLook === full
      expect({
        'full, then free': fullThenFree,
        'free, then full': await whenShown(free, full),
        'free, twice': await whenShown(free, free),
      }).toEqual({
        'full, then free': hasGivenUp ? { why: refused, used: '1' } : { why: undefined, used: '2' },
        'free, then full': { why: refused, used: '2' },
        'free, twice': { why: undefined, used: '2' },
      })
      noteRule('If an update finds no room, return its reason. The quotas after it are not charged.')
      const updated: string[] = []
      const store: QuotaStore = {
        read: async () => free,
        async update(name, decide) {
          updated.push(name)
          decide(name === 'first' ? full : free)
        },
      }
      expect(await chargeAll(['first', 'second'], { pods: '1' }, store), 'the reason').toBe(refused)
      expect(updated, 'the quotas that were updated').toEqual(['first'])
    },
  )

  labTest(
    'is never exceeded, even by many simultaneous requests',
    {
      scenario:
        'Thirty pods are created at the same time. One quota allows ten pods, another one twelve. This is repeated fifty times, in different orders.',
      rule: 'The charge is stored only if the quota has not changed since it was read; otherwise it is decided again. So exactly ten pods are allowed.',
      source: `${QUOTA} (checkQuotas: UpdateQuotaStatus, retries)`,
    },
    async (context) => {
      const random = randomFor(context)
      for (const round of seeds(50)) {
        const quotas = new Map([
          ['ten', quota({ pods: '10' }, { pods: '0' }, 'ten')],
          ['twelve', quota({ pods: '12' }, { pods: '0' }, 'twelve')],
        ])
        const track = racetrack(quotas, random)
        const order = random.chance(0.5) ? ['ten', 'twelve'] : ['twelve', 'ten']
        const answers = await Promise.all(Array.from({ length: 30 }, () => chargeAll(order, { pods: '1' }, track)))
        const admitted = answers.filter((why) => why === undefined).length
        expect(admitted, `admitted in round ${round}`).toBeLessThanOrEqual(10)
        if (order[0] === 'ten') expect(admitted, `admitted in round ${round}`).toBe(10)
        expect(quotas.get('ten')?.status?.used, 'what the smaller quota says').toEqual({ pods: '10' })
      }
    },
  )
})

describe('an eviction', () => {
  labTest(
    'of a pod without clients needs no budget',
    {
      scenario:
        'Pods that are pending, run, have succeeded or have failed. One runs and is being deleted, and the node of another one does not answer.',
      rule: 'A budget protects pods that may serve clients. Pods that have not started, have finished or are being deleted do not. A pod in an unknown state may.',
      source: `${EVICTION} (canIgnorePDB)`,
    },
    () => {
      expect({
        pending: servesNobody(pod('Pending')),
        running: servesNobody(pod('Running', 'True')),
        'running, not ready': servesNobody(pod('Running', 'False')),
        succeeded: servesNobody(pod('Succeeded')),
        failed: servesNobody(pod('Failed')),
        going: servesNobody(pod('Running', 'True', { deletionTimestamp: NOW })),
        unknown: servesNobody(pod('Unknown')),
        'without a status': servesNobody(stored() as Stored<Pod>),
      }).toEqual({
        pending: true,
        running: false,
        'running, not ready': false,
        succeeded: true,
        failed: true,
        going: true,
        unknown: false,
        'without a status': false,
      })
    },
  )

  labTest(
    'of a pod that is not ready is free if enough other pods are healthy',
    {
      scenario:
        'The budget demands two healthy pods. A pod that is not ready is evicted while two, one or three others are healthy, with each policy. Another budget demands none.',
      rule: 'Only the condition Ready says whether a pod is healthy. An unhealthy pod may go while enough others are healthy (IfHealthyBudget, the default), or always (AlwaysAllow).',
      source: 'KEP-3017 PodHealthyPolicy for PodDisruptionBudget',
    },
    () => {
      const broken = pod('Running', 'False')
      const silent = pod('Running')
      const when = (currentHealthy: number, spec = {}) => mayGoUnhealthy(broken, budget({ currentHealthy }, spec))
      const always = { unhealthyPodEvictionPolicy: 'AlwaysAllow' }
      noteInput({ 'the conditions of the pod that is not ready': broken.status?.conditions })
      expect({
        'enough healthy': when(2),
        'more than enough': when(3),
        'too few healthy': when(1),
        'too few, IfHealthyBudget': when(1, { unhealthyPodEvictionPolicy: 'IfHealthyBudget' }),
        'too few, AlwaysAllow': when(1, always),
        'one has to be, and is': mayGoUnhealthy(broken, budget({ currentHealthy: 1, desiredHealthy: 1 })),
        'none has to be': mayGoUnhealthy(broken, budget({ desiredHealthy: 0 })),
        'says nothing about ready': mayGoUnhealthy(silent, budget()),
        'a ready pod': mayGoUnhealthy(pod('Running', 'True'), budget()),
        'a ready pod, AlwaysAllow': mayGoUnhealthy(pod('Running', 'True'), budget({}, always)),
      }).toEqual({
        'enough healthy': true,
        'more than enough': true,
        'too few healthy': false,
        'too few, IfHealthyBudget': false,
        'too few, AlwaysAllow': true,
        'one has to be, and is': true,
        'none has to be': false,
        'says nothing about ready': true,
        'a ready pod': false,
        'a ready pod, AlwaysAllow': false,
      })
      const { status: _none, ...uncounted } = budget()
      expect(mayGoUnhealthy(broken, uncounted), 'with a budget that has no status').toBe(false)
      expect(mayGoUnhealthy(broken, budget({ desiredHealthy: 0 }, always)), 'none has to be, AlwaysAllow').toBe(true)
      noteRule('A pod is healthy only if its condition Ready is True.')
      expect(mayGoUnhealthy(pod('Running', 'Unknown'), budget()), 'Ready is Unknown, and enough are healthy').toBe(true)
    },
  )

  labTest(
    'decreases the budget by one, and records the name of the pod',
    {
      scenario: 'Two disruptions are allowed; web-1 is evicted, then web-2.',
      rule: 'disruptionsAllowed decreases by one, and the pod is added to those in disruptedPods. When the number is 0, the condition changes, too.',
      source: `${EVICTION} (checkAndDecrement)`,
    },
    () => {
      const fresh = budget({ disruptionsAllowed: 2, currentHealthy: 4 }, { minAvailable: 2 })
      const once = takeDisruption(fresh, 'web-1', NOW)
      expect(once.status).toMatchObject({ disruptionsAllowed: 1, disruptedPods: { 'web-1': NOW } })
      const twice = takeDisruption(once, 'web-2', NOW)
      expect(twice.status).toMatchObject({
        disruptionsAllowed: 0,
        currentHealthy: 4,
        disruptedPods: { 'web-1': NOW, 'web-2': NOW },
        conditions: [{ type: 'DisruptionAllowed', status: 'False', reason: 'InsufficientPods' }],
      })
      noteRule('Only the status of the budget changes.')
      expect({ ...twice, status: undefined }).toEqual({ ...fresh, status: undefined })
    },
  )

  labTest(
    'is refused if the budget is used up',
    {
      scenario: 'No disruption is allowed: the budget demands two healthy pods, and there are two.',
      rule: 'The error is TooManyRequests, because the same request may succeed later. It is unknown when, so the error has no time.',
      source: `${EVICTION} (checkAndDecrement)`,
    },
    () => {
      expectRefusal({ disruptionsAllowed: 0, currentHealthy: 2 }, evictWith, {
        code: 429,
        reason: 'TooManyRequests',
        message: "Cannot evict pod as it would violate the pod's disruption budget.",
        details: {
          causes: [
            { reason: 'DisruptionBudget', message: 'The disruption budget b needs 2 healthy pods and has 2 currently' },
          ],
        },
      })
    },
  )

  labTest(
    'is refused for now if the budget has just changed',
    {
      scenario:
        'The budget has generation 2, but its status is still about generation 1, and allows five disruptions. Another budget has no status yet.',
      rule: 'The numbers belong to an older spec. The client should try again after ten seconds, when the controller has counted.',
      source: `${EVICTION} (checkAndDecrement: ObservedGeneration)`,
    },
    () => {
      const busy = {
        code: 429,
        details: {
          retryAfterSeconds: 10,
          causes: [
            {
              reason: 'DisruptionBudget',
              message: 'The disruption budget b is still being processed by the server.',
            },
          ],
        },
      }
      expectRefusal({ observedGeneration: 1, disruptionsAllowed: 5 }, evictWith, busy)
      const { status: _none, ...uncounted } = budget()
      expectRefusal('a budget without a status', () => takeDisruption(uncounted, 'web-1', NOW), busy)
      noteRule('An old status is checked first, before its numbers.')
      for (const disruptionsAllowed of [0, -1])
        expectRefusal({ observedGeneration: 1, disruptionsAllowed }, evictWith, busy)
    },
  )

  labTest(
    'is forbidden if the controller does not seem to work',
    {
      scenario:
        'One budget allows −1 disruptions. Others have 2001 or 2000 evicted pods whose deletion the controller has not seen.',
      rule: 'A negative number allows nothing. More than 2000 unseen evictions mean that the controller does not run, so it would not help to try again later.',
      source: `${EVICTION} (MaxDisruptedPodSize)`,
    },
    () => {
      const evicted = (count: number, disruptionsAllowed = 1) =>
        budget({
          disruptionsAllowed,
          disruptedPods: Object.fromEntries(Array.from({ length: count }, (_, i) => [`web-${i}`, NOW])),
        })
      const evict = (numbers: { unseen: number; disruptionsAllowed: number }) =>
        takeDisruption(evicted(numbers.unseen, numbers.disruptionsAllowed), 'web', NOW)
      const forbidden = (why: string) => ({ code: 403, message: `poddisruptionbudget.policy "b" is forbidden: ${why}` })
      const negative = forbidden('pdb disruptions allowed is negative')
      const tooMany = forbidden('DisruptedPods map too big - too many evictions not confirmed by PDB controller')
      expectRefusal({ unseen: 0, disruptionsAllowed: -1 }, evict, negative)
      expectRefusal({ unseen: 2001, disruptionsAllowed: 1 }, evict, tooMany)
      expect(takeDisruption(evicted(2000), 'web', NOW).status?.disruptionsAllowed, 'what 2000 unseen leave').toBe(0)
      noteRule('The order of the checks is: a negative number, too many unseen evictions, a budget that is used up.')
      expectRefusal({ unseen: 2001, disruptionsAllowed: -1 }, evict, negative)
      expectRefusal({ unseen: 2001, disruptionsAllowed: 0 }, evict, tooMany)
    },
  )

  labTest(
    'never exceeds the budget, even with many simultaneous requests',
    {
      scenario:
        'Twenty pods are evicted at the same time, and the budget allows three. This is repeated fifty times, in different orders.',
      rule: 'Exactly three succeed, and only these three are recorded. Seventeen must try again.',
      source: `${EVICTION} (Create: RetryOnConflict)`,
    },
    async (context) => {
      const random = randomFor(context)
      // While this part is not written, the test says so: a failed eviction alone would look like a wrong answer.
      takeDisruption(budget(), 'web', NOW)
      for (const round of seeds(50)) {
        const budgets = new Map([['b', budget({ disruptionsAllowed: 3, currentHealthy: 20, desiredHealthy: 17 })]])
        const track = racetrack(budgets, random)
        const names = Array.from({ length: 20 }, (_, i) => `web-${i}`)
        const outcomes = await Promise.allSettled(
          names.map((name) => track.update('b', (current) => takeDisruption(current, name, NOW))),
        )
        const evicted = names.filter((_, i) => outcomes[i]?.status === 'fulfilled')
        expect(evicted, `evicted in round ${round}`).toHaveLength(3)
        const { disruptionsAllowed, disruptedPods = {} } = budgets.get('b')?.status ?? {}
        expect({ disruptionsAllowed, onRecord: Object.keys(disruptedPods).sort() }).toEqual({
          disruptionsAllowed: 0,
          onRecord: evicted.sort(),
        })
      }
    },
  )
})
