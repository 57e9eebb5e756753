/** Step 4.3: as many pods as the spec says, and no pods of other controllers. */
import { describe, expect } from 'vitest'
import * as claimsModule from '#controllers/claims.ts'
import { Expectations } from '#controllers/replicaset/expectations.ts'
import * as rankingModule from '#controllers/replicaset/ranking.ts'
import type { ReplicaSetWorld } from '#controllers/replicaset/reconcile.ts'
import * as reconcileModule from '#controllers/replicaset/reconcile.ts'
import * as slowStartModule from '#controllers/replicaset/slow-start.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { combinations, listsOf } from '#testing/all-inputs.ts'
import { expectEqual, expectSameItems } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { checkSequences } from '#testing/sequences.ts'
import { ago, controlledBy, NOW_MS, pod, replicaSet, stored } from './support/objects.ts'

const { claim } = withFrozenInputs(claimsModule)
const { podsToDelete } = withFrozenInputs(rankingModule)
const { reconcileReplicaSet } = withFrozenInputs(reconcileModule)
const { slowStartBatches } = withFrozenInputs(slowStartModule)

const owner = replicaSet('web', 3)
const own = (name: string, traits: Parameters<typeof pod>[1] = {}) =>
  pod(name, { readyFor: 60, node: 'n1', ...traits, metadata: { ...controlledBy(owner), ...traits.metadata } })
const names = (pods: readonly Stored<Pod>[]) => pods.map(({ metadata }) => metadata.name)
const inNames = ({ claimed, adopt, release }: ReturnType<typeof claim<Pod>>) => ({
  claimed: names(claimed).sort(),
  adopt: names(adopt).sort(),
  release: names(release).sort(),
})
const world = (more: Partial<ReplicaSetWorld>): ReplicaSetWorld => ({
  owner,
  resource: 'replicaSets',
  pods: [],
  expectationsMet: true,
  nowMs: NOW_MS,
  ...more,
})
/** Kubernetes looks again after the whole minReadySeconds, which are 30 in these tests. That is right, too. */
function expectToLookAgain(requeueAfterMs: number | undefined, leftMs: number): void {
  if (requeueAfterMs !== 30_000) expectEqual(requeueAfterMs, leftMs, 'requeueAfterMs')
}
/** The actions in short: "create", "delete p1", "patch p1", "status", and "together 2 create" for a batch. */
const words = (actions: readonly Action[]) =>
  actions.map((action) => {
    if (action.do === 'together') return `together ${action.writes.length} ${action.writes[0]?.do}`
    if (action.do === 'update') return action.subresource ?? 'update'
    return 'name' in action ? `${action.do} ${action.name}` : action.do
  })

describe('claiming pods', () => {
  labTest(
    'keeps its own pods, adopts matching orphans, and releases pods that no longer match',
    {
      scenario:
        'There are two pods of this ReplicaSet, one of them with another label; two pods without a controller, one of them with our label; and two pods of an older ReplicaSet that had the same name.',
      rule: 'An owner has the pods that match its selector, and gives up its others. It never takes or releases a pod of another controller, even of one with the same name.',
      source: 'kubernetes pkg/controller/controller_ref_manager.go: ClaimObject',
    },
    () => {
      const other = replicaSet('web', 1, { metadata: { uid: 'uid-of-the-deleted' } })
      const elsewhere = { labels: { app: 'api' } }
      const claims = claim(owner, { matchLabels: { app: 'web' } }, [
        pod('others', { metadata: controlledBy(other) }),
        own('ours'),
        own('relabelled', { metadata: elsewhere }),
        pod('stranger', { metadata: elsewhere }),
        pod('orphan'),
        pod('others-relabelled', { metadata: { ...controlledBy(other), ...elsewhere } }),
      ])
      expect(inNames(claims)).toEqual({ claimed: ['orphan', 'ours'], adopt: ['orphan'], release: ['relabelled'] })
      noteRule('A pod also matches a selector by its matchExpressions.')
      noteInput('the selector "app In (api)", and two orphans with app=api and app=web')
      const byExpression = { matchExpressions: [{ key: 'app', operator: 'In', values: ['api'] }] }
      const orphans = [pod('api', { metadata: elsewhere }), pod('web')]
      expect(inNames(claim(owner, byExpression, orphans))).toEqual({ claimed: ['api'], adopt: ['api'], release: [] })
    },
  )

  labTest(
    'looks only at the controller reference, not at other owner references',
    {
      scenario:
        'Two pods have our label, and a ConfigMap as an owner. One of them also has another ReplicaSet as its controller.',
      rule: 'At most one owner reference has `controller: true`, at any place in the list. The others matter only for garbage collection.',
      source: 'kubernetes pkg/controller/controller_ref_manager.go: ClaimObject; metav1.GetControllerOf',
    },
    () => {
      const plain = { apiVersion: 'v1', kind: 'ConfigMap', name: 'settings', uid: 'uid-settings' }
      const { ownerReferences } = controlledBy(replicaSet('other', 1))
      const claims = claim(owner, { matchLabels: { app: 'web' } }, [
        pod('orphan', { metadata: { ownerReferences: [plain] } }),
        pod('others', { metadata: { ownerReferences: [plain, ...ownerReferences] } }),
      ])
      expect(inNames(claims)).toEqual({ claimed: ['orphan'], adopt: ['orphan'], release: [] })
    },
  )

  labTest(
    'does not adopt pods that are being deleted, nor for an owner that is being deleted',
    {
      scenario:
        'A matching orphan is being deleted. In the second case the ReplicaSet itself is being deleted; it has two pods, one of them with another label.',
      rule: 'A pod that is being deleted is not adopted. An owner that is being deleted adopts and releases nothing.',
      source: 'kubernetes pkg/controller/controller_ref_manager.go: ClaimObject',
    },
    () => {
      const leaving = { deletionTimestamp: ago(1) }
      const selector = { matchLabels: { app: 'web' } }
      noteInput('a matching orphan that is being deleted')
      expect(inNames(claim(owner, selector, [pod('orphan', { metadata: leaving })]))).toEqual({
        claimed: [],
        adopt: [],
        release: [],
      })
      noteInput('an owner that is being deleted')
      const leavingOwner = replicaSet('web', 3, { metadata: leaving })
      const claims = claim(leavingOwner, selector, [
        own('ours'),
        pod('orphan'),
        own('relabelled', { metadata: { labels: { app: 'api' } } }),
      ])
      expect(inNames(claims)).toEqual({ claimed: ['ours'], adopt: [], release: [] })
      noteRule('A deletion only prevents the adoption of a pod. A pod that the owner has already stays claimed.')
      noteInput('a matching pod of the owner that is being deleted')
      expect(inNames(claim(owner, selector, [own('ours', { metadata: leaving })]))).toEqual({
        claimed: ['ours'],
        adopt: [],
        release: [],
      })
    },
  )

  labTest(
    'claims no orphan without a selector',
    {
      scenario: 'An owner has no selector. There is a pod without a controller.',
      rule: 'A missing selector selects nothing. (An empty one would select everything.)',
      source: 'apimachinery meta/v1: LabelSelectorAsSelector',
    },
    () => expect(inNames(claim(owner, undefined, [pod('orphan')]))).toEqual({ claimed: [], adopt: [], release: [] }),
  )
})

describe('slow start', () => {
  labTest(
    'doubles the size of each batch',
    {
      scenario: '0, 1, 2, 7, 10 and 500 pods must be created.',
      rule: 'The sizes are 1, 2, 4, … and what is left. Together they are the whole number.',
      source: 'kubernetes pkg/controller/replicaset/replica_set.go: slowStartBatch',
    },
    () => {
      const rows: [number, number[]][] = [
        [0, []],
        [1, [1]],
        [2, [1, 1]],
        [7, [1, 2, 4]],
        [10, [1, 2, 4, 3]],
        [500, [1, 2, 4, 8, 16, 32, 64, 128, 245]],
      ]
      for (const [count, sizes] of rows) {
        noteInput({ count })
        expect(slowStartBatches(count)).toEqual(sizes)
      }
    },
  )
})

describe('which pods are deleted first', () => {
  const first = (...pods: Stored<Pod>[]) => names(podsToDelete(pods, 1))[0]
  const cost = (value: string) => ({
    metadata: { annotations: { 'controller.kubernetes.io/pod-deletion-cost': value } },
  })

  const cases: [string, Stored<Pod>, Stored<Pod>][] = [
    ['without a node', own('good', { phase: 'Pending' }), own('bad', { node: undefined })],
    ['in phase Pending', own('good'), own('bad', { phase: 'Pending' })],
    ['in phase Pending rather than Unknown', own('good', { phase: 'Unknown' }), own('bad', { phase: 'Pending' })],
    ['in phase Unknown', own('good'), own('bad', { phase: 'Unknown' })],
    ['that are not ready', own('good'), own('bad', { readyFor: undefined })],
    ['with the lower deletion cost', own('good', cost('0')), own('bad', cost('-5'))],
    ['with the deletion cost 9 rather than 10', own('good', cost('10')), own('bad', cost('9'))],
    ['that have been ready for a shorter time', own('good', { readyFor: 600 }), own('bad', { readyFor: 6 })],
    ['with more restarts', own('good', { restarts: 1 }), own('bad', { restarts: 4 })],
    [
      'with more restarts, if neither is ready',
      own('good', { readyFor: undefined, restarts: 1 }),
      own('bad', { readyFor: undefined, restarts: 4 }),
    ],
    [
      'that were created later',
      own('good', { metadata: { creationTimestamp: ago(90) } }),
      own('bad', { metadata: { creationTimestamp: ago(9) } }),
    ],
  ]
  for (const [which, good, bad] of cases) {
    labTest(
      `those ${which}`,
      {
        scenario: `Of the pods "good" and "bad", one must be deleted. They differ in one way: pods ${which} are deleted first, and "bad" is such a pod.`,
        rule: `By the rules of podsToDelete, pods ${which} are deleted first.`,
        source: 'kubernetes pkg/controller/controller_utils.go: ActivePodsWithRanks',
      },
      () => {
        expect({ 'given good and bad': first(good, bad), 'given bad and good': first(bad, good) }).toEqual({
          'given good and bad': 'bad',
          'given bad and good': 'bad',
        })
      },
    )
  }

  labTest(
    'those on the node that has more of them',
    {
      scenario: 'Two pods run on n1, one on n2. There is no other difference.',
      rule: 'Of two otherwise equal pods, podsToDelete chooses the one whose node has more pods of this kind.',
      source: 'kubernetes pkg/controller/controller_utils.go: ActivePodsWithRanks (Rank)',
    },
    () => {
      expect(
        first(own('alone', { node: 'n2' }), own('crowded-a', { node: 'n1' }), own('crowded-b', { node: 'n1' })),
      ).toMatch(/crowded/)
      noteRule('All `neighbours` on a node count, also those that are not among the pods to choose from.')
      noteInput('a and b are on n1, and c is on n2; the neighbours are these three, and two more pods on n2')
      const pods = [own('a'), own('b'), own('c', { node: 'n2' })]
      const neighbours = [...pods, pod('x', { node: 'n2' }), pod('y', { node: 'n2' })]
      const choose: (pods: Stored<Pod>[], count: number, neighbours: Stored<Pod>[]) => Stored<Pod>[] = podsToDelete
      expect(names(choose(pods, 1, neighbours))).toEqual(['c'])
    },
  )

  labTest(
    'as many as asked for, in order',
    {
      scenario: 'Of four pods, one has no node, one is not ready, and two have been ready for 6 and 600 seconds.',
      rule: 'The result has `count` pods. The one that will be missed least comes first.',
      source: 'kubernetes pkg/controller/replicaset/replica_set.go: getPodsToDelete',
    },
    () => {
      const pods = [
        own('old', { readyFor: 600 }),
        own('young', { readyFor: 6 }),
        own('unbound', { node: undefined }),
        own('not-ready', { readyFor: undefined }),
      ]
      for (const count of [0, 3, 4]) {
        noteInput({ count })
        expect(names(podsToDelete(pods, count))).toEqual(['unbound', 'not-ready', 'young', 'old'].slice(0, count))
      }
    },
  )

  labTest(
    'the first rule in which two pods differ decides',
    {
      scenario:
        'Each pair of pods differs in two neighbouring rules, which point in opposite directions. The pod whose name begins with "bad" is worse by the earlier rule.',
      rule: 'The rules have an order. A later rule matters only if all earlier ones are equal.',
      source: 'kubernetes pkg/controller/controller_utils.go: ActivePodsWithRanks.Less',
    },
    () => {
      const crowded = own('neighbour', { node: 'n1', readyFor: 9_000 })
      const late = (name: string, traits: Parameters<typeof pod>[1] = {}) =>
        own(name, { ...traits, metadata: { creationTimestamp: ago(9) } })
      const pairs: Record<string, Stored<Pod>[]> = {
        'node before phase': [own('bad', { node: undefined }), own('good', { phase: 'Pending' })],
        'phase before readiness': [own('bad', { phase: 'Pending' }), own('good', { readyFor: undefined })],
        'readiness before cost': [own('bad', { readyFor: undefined, ...cost('100') }), own('good', cost('-100'))],
        'cost before crowding': [own('bad', { node: 'n2', ...cost('-1') }), own('good'), crowded],
        'crowding before ready time': [
          own('bad', { readyFor: 600 }),
          own('good', { node: 'n2', readyFor: 6 }),
          crowded,
        ],
        'ready time before restarts': [own('bad', { readyFor: 6 }), own('good', { readyFor: 600, restarts: 9 })],
        'restarts before age': [own('bad', { restarts: 9 }), late('good')],
      }
      const expected = Object.fromEntries(Object.keys(pairs).map((pair) => [pair, 'bad']))
      const deleted = Object.entries(pairs).map(([pair, pods]) => [
        pair,
        names(podsToDelete(Object.freeze(pods), 1))[0],
      ])
      expect(Object.fromEntries(deleted)).toEqual(expected)
    },
  )
})

describe('expectations', () => {
  const deletions = ['default/a', 'default/b']

  labTest(
    'are met if nothing is expected',
    {
      scenario: 'A key was never reconciled before.',
      rule: 'A controller that has written nothing need not wait.',
      source: 'kubernetes pkg/controller/controller_utils.go: SatisfiedExpectations',
    },
    () => expect({ met: new Expectations().met('default/web', 0) }).toEqual({ met: true }),
  )

  labTest(
    'are met when all creations and deletions have been seen',
    {
      scenario:
        'Two creations and the deletions of a and b are expected. They are seen one after the other, and the deletion of a is seen twice.',
      rule: 'The controller waits until it has seen every creation and the deletion of every expected pod, however often another one is seen.',
      source: 'kubernetes pkg/controller/controller_utils.go: UIDTrackingControllerExpectations',
    },
    () => {
      const expectations = new Expectations()
      const met: Record<string, boolean> = {}
      expectations.expect('web', { creations: 2, deletions }, 0)
      met['at first'] = expectations.met('web', 0)
      expectations.creationSeen('web')
      expectations.deletionSeen('web', 'default/a')
      expectations.deletionSeen('web', 'default/a')
      expectations.deletionSeen('web', 'default/b')
      met['one creation seen, and both deletions'] = expectations.met('web', 0)
      expectations.expect('web', { creations: 2, deletions }, 0)
      expectations.creationSeen('web')
      expectations.creationSeen('web')
      expectations.deletionSeen('web', 'default/a')
      expectations.deletionSeen('web', 'default/a')
      met['both creations seen, and a deleted twice'] = expectations.met('web', 0)
      expectations.deletionSeen('web', 'default/b')
      met['b deleted, too'] = expectations.met('web', 0)
      expect(met).toEqual({
        'at first': false,
        'one creation seen, and both deletions': false,
        'both creations seen, and a deleted twice': false,
        'b deleted, too': true,
      })
    },
  )

  labTest(
    'replace older ones of the same owner, and only those',
    {
      scenario:
        'Three creations are expected for web. Before they are seen, expect is called again: one creation for web, and one for api. Then one pod of web is seen.',
      rule: 'A call of expect replaces all that was expected for its key, and nothing for other keys.',
      source: 'kubernetes pkg/controller/controller_utils.go: SetExpectations',
    },
    () => {
      const expectations = new Expectations()
      expectations.expect('web', { creations: 3, deletions: ['default/a'] }, 0)
      expectations.expect('web', { creations: 1, deletions: [] }, 0)
      expectations.expect('api', { creations: 1, deletions: [] }, 0)
      expectations.creationSeen('web')
      expect({ web: expectations.met('web', 0), api: expectations.met('api', 0) }).toEqual({ web: true, api: false })
    },
  )

  labTest(
    'never go below zero',
    {
      scenario: 'A pod is created that nobody expected. After that, one creation is expected.',
      rule: 'Others can create pods, too. Such a pod must not count for a creation that is expected later.',
      source: 'kubernetes pkg/controller/controller_utils.go: ControlleeExpectations',
    },
    () => {
      const expectations = new Expectations()
      expectations.creationSeen('web')
      expectations.expect('web', { creations: 0, deletions: ['default/a'] }, 0)
      expectations.creationSeen('web')
      expectations.deletionSeen('web', 'default/a')
      const afterTheDeletion = expectations.met('web', 0)
      expectations.expect('web', { creations: 1, deletions: [] }, 0)
      expect({
        'met when the deletion was seen': afterTheDeletion,
        'met when one creation is expected': expectations.met('web', 0),
      }).toEqual({ 'met when the deletion was seen': true, 'met when one creation is expected': false })
    },
  )

  labTest(
    'ignore a deletion that nobody expected',
    {
      scenario: 'A pod of an unknown owner is deleted.',
      rule: 'A deletion that nobody has expected is no reason to wait.',
      source: 'kubernetes pkg/controller/controller_utils.go: DeletionObserved',
    },
    () => {
      const expectations = new Expectations()
      expectations.deletionSeen('web', 'default/a')
      expect({ met: expectations.met('web', 0) }).toEqual({ met: true })
      noteRule('Only the deletion of an expected pod counts.')
      noteInput('the deletion of a is expected, and that of b is seen')
      expectations.expect('web', { creations: 0, deletions: ['default/a'] }, 0)
      expectations.deletionSeen('web', 'default/b')
      expect({ met: expectations.met('web', 0) }).toEqual({ met: false })
    },
  )

  labTest(
    'end after five minutes',
    {
      scenario: 'A creation is expected, but never seen.',
      rule: 'A controller waits for an event for five minutes (TIMEOUT_MS), and no longer.',
      source: 'kubernetes pkg/controller/controller_utils.go: ExpectationsTimeout',
    },
    () => {
      const expectations = new Expectations()
      expectations.expect('web', { creations: 1, deletions: [] }, 0)
      expect({
        'met after 299 s': expectations.met('web', 299_000),
        'met after 300.001 s': expectations.met('web', 300_001),
      }).toEqual({ 'met after 299 s': false, 'met after 300.001 s': true })
      noteRule('The five minutes count from the last call of expect, for deletions as for creations.')
      noteInput('then a deletion is expected at 400 s, and never seen')
      expectations.expect('web', { creations: 0, deletions: ['default/a'] }, 400_000)
      expect({
        'met at 699 s': expectations.met('web', 699_000),
        'met at 701 s': expectations.met('web', 701_000),
      }).toEqual({ 'met at 699 s': false, 'met at 701 s': true })
    },
  )
})

describe('a ReplicaSet', () => {
  labTest(
    'creates the missing pods from its template',
    {
      scenario: '3 replicas are wanted, and there is one.',
      rule: 'As many pods are created as are missing, in the batches of slow start. The status comes last.',
      source: 'kubernetes pkg/controller/replicaset/replica_set.go',
    },
    () => {
      const { actions } = reconcileReplicaSet(world({ pods: [own('a')] }))
      expect(words(actions)).toEqual(['together 1 create', 'together 1 create', 'status'])
      const [batch] = actions
      expect(batch?.do === 'together' && batch.writes[0]).toMatchObject({
        do: 'create',
        resource: 'pods',
        object: {
          metadata: {
            generateName: 'web-',
            labels: { app: 'web' },
            ownerReferences: [
              {
                apiVersion: 'apps/v1',
                kind: 'ReplicaSet',
                name: 'web',
                uid: 'uid-web',
                controller: true,
                blockOwnerDeletion: true,
              },
            ],
          },
          spec: { containers: [{ name: 'main', image: 'web:1' }] },
        },
        onSuccess: { reason: 'SuccessfulCreate', message: 'Created pod: {name}' },
      })
    },
  )

  labTest(
    'deletes the pods that are too many, all at the same time',
    {
      scenario: '3 replicas are wanted, and there are 5. Two of them are not ready.',
      rule: 'As many pods are deleted as are too many: those that will be missed least, here the two that are not ready.',
      source: 'kubernetes pkg/controller/replicaset/replica_set.go',
    },
    () => {
      const pods = [own('a'), own('b', { readyFor: undefined }), own('c'), own('d', { readyFor: undefined }), own('e')]
      const [deletions] = reconcileReplicaSet(world({ pods })).actions
      expect(deletions?.do === 'together' && words(deletions.writes).sort()).toEqual(['delete b', 'delete d'])
      noteRule('The pods of a Deployment stay spread over the nodes. The `neighbours` of the world count for that.')
      noteScenario('3 replicas are wanted. There are 4 ready pods, each on a node of its own.')
      noteInput('on the node of c, there is also a pod of another revision')
      const spread = ['a', 'b', 'c', 'd'].map((name) => own(name, { node: `node-of-${name}` }))
      const neighbours = [...spread, pod('of-another-revision', { node: 'node-of-c' })]
      const [deletion] = reconcileReplicaSet(world({ pods: spread, neighbours })).actions
      expect(deletion?.do === 'together' && words(deletion.writes)).toEqual(['delete c'])
    },
  )

  labTest(
    'does not count the pods of other apps when it chooses a pod to delete',
    {
      scenario:
        '3 replicas are wanted. Three run on n1, and one on n2, beside three database pods. The world has no `neighbours`.',
      rule: 'A pod goes from the node with most pods of the same Deployment or ReplicaSet. Other apps do not count.',
      source: 'kubernetes pkg/controller/replicaset/replica_set.go: getPodsToDelete',
    },
    () => {
      const databases = ['x', 'y', 'z'].map((name) => pod(name, { node: 'n2', metadata: { labels: { app: 'db' } } }))
      // It has been ready for longest, so it also stays if the code counts no pods at all.
      const alone = own('alone', { node: 'n2', readyFor: 86_400 })
      const pods = [own('a'), own('b'), own('c'), alone, ...databases]
      const [deletion] = reconcileReplicaSet(world({ pods })).actions
      expect(deletion?.do === 'together' ? words(deletion.writes).join() : '').toMatch(/^delete [abc]$/)
    },
  )

  labTest(
    'deletes only pods that it has claimed',
    {
      scenario:
        '3 replicas are wanted, and there are 4. The namespace also has a database pod, a pod of another ReplicaSet with our label, a pod of ours whose label was changed, and two pods of ours that have failed or are being deleted. None of these five is ready or has a node.',
      rule: 'A ReplicaSet deletes only its own replicas: no pod of others, no released pod, and none that has ended or is being deleted.',
      source: 'kubernetes pkg/controller/replicaset: syncReplicaSet, manageReplicas',
    },
    () => {
      const worst = { node: undefined, readyFor: undefined, phase: 'Pending' }
      const bystanders = [
        pod('database', { ...worst, metadata: { labels: { app: 'db' } } }),
        pod('others', { ...worst, metadata: controlledBy(replicaSet('other', 1)) }),
        own('relabelled', { ...worst, metadata: { labels: { app: 'api' } } }),
        own('failed', { ...worst, phase: 'Failed' }),
        own('terminating', { ...worst, metadata: { deletionTimestamp: ago(1) } }),
      ]
      const pods = [...bystanders, own('a'), own('b', { readyFor: undefined }), own('c'), own('d')]
      const writes = reconcileReplicaSet(world({ pods })).actions.flatMap((action): readonly Action[] =>
        action.do === 'together' ? action.writes : [action],
      )
      expect(words(writes)).toEqual(['patch relabelled', 'delete b', 'status'])
    },
  )

  labTest(
    'does not count pods that are finished or being deleted',
    {
      scenario: '3 replicas are wanted. One pod runs, one has failed, one has succeeded, and one is being deleted.',
      rule: 'A pod that has ended or is being deleted is no replica, so two are missing.',
      source: 'kubernetes pkg/controller: FilterActivePods',
    },
    () => {
      const pods = [
        own('a'),
        own('b', { phase: 'Failed' }),
        own('c', { phase: 'Succeeded' }),
        own('d', { metadata: { deletionTimestamp: ago(1) } }),
      ]
      expect(words(reconcileReplicaSet(world({ pods })).actions)).toEqual([
        'together 1 create',
        'together 1 create',
        'status',
      ])
    },
  )

  labTest(
    'adopts and releases pods before it counts',
    {
      scenario:
        '3 replicas are wanted. There are two pods of the ReplicaSet, a matching orphan, and a pod of the ReplicaSet whose label was changed.',
      rule: 'The orphan becomes the third replica, and the pod with the other label is released. So nothing is created.',
      source: 'kubernetes pkg/controller/replicaset/replica_set.go',
    },
    () => {
      const pods = [own('a'), own('b'), pod('orphan'), own('gone', { metadata: { labels: { app: 'api' } } })]
      const { actions } = reconcileReplicaSet(world({ pods }))
      expectSameItems(words(actions), ['patch orphan', 'patch gone', 'status'], 'the actions')
      expect(words(actions).at(-1), 'the last action').toBe('status')
      noteRule('The patches go to the resource pods, and the status goes to the resource that the world names.')
      expect(actions.at(-1)).toMatchObject({ resource: 'replicaSets' })
      expect(actions[words(actions).indexOf('patch orphan')]).toMatchObject({
        resource: 'pods',
        patch: { metadata: { uid: 'uid-orphan', ownerReferences: [{ uid: 'uid-web', controller: true }] } },
      })
      expect(actions[words(actions).indexOf('patch gone')]).toMatchObject({
        resource: 'pods',
        patch: { metadata: { uid: 'uid-gone', ownerReferences: [{ $patch: 'delete', uid: 'uid-web' }] } },
      })
      noteRule('The status counts the claimed pods: with the adopted one, and without the released one.')
      expect(actions.at(-1)).toMatchObject({ object: { status: { replicas: 3, readyReplicas: 2 } } })
      noteRule('The patches come first, then the creations, then the status.')
      noteInput('3 replicas are wanted, and there is one matching orphan')
      expect(words(reconcileReplicaSet(world({ pods: [pod('orphan')] })).actions)).toEqual([
        'patch orphan',
        'together 1 create',
        'together 1 create',
        'status',
      ])
    },
  )

  labTest(
    'creates and deletes nothing while expectations are open',
    {
      scenario:
        '3 replicas are wanted, and the cache shows none, but three creations were sent a moment ago. In the second case, the cache shows five.',
      rule: 'While the cache lacks its own writes, a ReplicaSet neither creates nor deletes pods. Its status is still written.',
      source: 'kubernetes pkg/controller/replicaset: syncReplicaSet',
    },
    () => {
      noteInput('the cache shows no pod')
      expect(words(reconcileReplicaSet(world({ expectationsMet: false })).actions)).toEqual(['status'])
      noteInput('the cache shows five pods')
      const five = ['a', 'b', 'c', 'd', 'e'].map((name) => own(name))
      expect(words(reconcileReplicaSet(world({ pods: five, expectationsMet: false })).actions)).toEqual(['status'])
    },
  )

  labTest(
    'adopts and releases pods even while expectations are open',
    {
      scenario:
        'Expectations are open. There is a matching orphan, and a pod of the ReplicaSet whose label was changed.',
      rule: 'Matching orphans are adopted, and pods that no longer match are released, also while the cache lags.',
      source: 'kubernetes pkg/controller/replicaset: syncReplicaSet calls claimPods whatever rsNeedsSync says',
    },
    () => {
      const pods = [pod('orphan'), own('gone', { metadata: { labels: { app: 'api' } } })]
      const { actions } = reconcileReplicaSet(world({ pods, expectationsMet: false }))
      expectSameItems(words(actions), ['patch orphan', 'patch gone', 'status'], 'the actions')
      expect(words(actions).at(-1), 'the last action').toBe('status')
    },
  )

  labTest(
    'without replicas wants one pod',
    {
      scenario: 'A ReplicaSet has no `replicas` in its spec, and no pods. Another one has `replicas: 0`.',
      rule: 'Without spec.replicas, a ReplicaSet wants 1 pod. With 0, it wants none.',
      source: 'kubernetes apps/v1 ReplicaSetSpec.replicas',
    },
    () => {
      const { replicas: _, ...spec } = owner.spec!
      const creations = words(reconcileReplicaSet(world({ owner: { ...owner, spec } })).actions)
      noteInput('no spec.replicas, and no pods')
      expect(creations).toEqual(['together 1 create', 'status'])
      const none = words(reconcileReplicaSet(world({ owner: replicaSet('web', 0) })).actions)
      noteInput('replicas: 0, and no pods')
      expect(none, 'with replicas: 0').not.toContain('together 1 create')
    },
  )

  labTest(
    'that is being deleted creates and deletes nothing',
    {
      scenario: 'A ReplicaSet with 3 replicas has a deletionTimestamp. It has no pods; in the second case it has five.',
      rule: 'An owner that is being deleted neither creates nor deletes pods. Its status is still written.',
      source: 'kubernetes pkg/controller/replicaset: syncReplicaSet',
    },
    () => {
      const leaving = replicaSet('web', 3, { metadata: { deletionTimestamp: ago(1) } })
      const five = ['a', 'b', 'c', 'd', 'e'].map((name) => own(name))
      const actions = (pods: readonly Stored<Pod>[]) =>
        words(reconcileReplicaSet(world({ owner: leaving, pods })).actions)
      expect({ 'no pods': actions([]), 'five pods': actions(five) }).toEqual({
        'no pods': ['status'],
        'five pods': ['status'],
      })
    },
  )

  labTest(
    'creates or deletes at most 500 pods at once',
    {
      scenario:
        '2,000 replicas are wanted, and there are none. In the second case, none are wanted, and there are 600.',
      rule: 'One reconcile sends at most 500 creations or deletions, so that other owners need not wait too long.',
      source: 'kubernetes pkg/controller/replicaset: BurstReplicas',
    },
    () => {
      const writes = (replicas: number, pods: readonly Stored<Pod>[]) =>
        reconcileReplicaSet(world({ owner: replicaSet('web', replicas), pods })).actions.reduce(
          (sum, action) => sum + (action.do === 'together' ? action.writes.length : 0),
          0,
        )
      const many = Array.from({ length: 600 }, (_, index) => own(`p${index}`))
      expect({ created: writes(2000, []), deleted: writes(0, many) }).toEqual({ created: 500, deleted: 500 })
      noteRule('The limit is for the writes of one reconcile. An owner can have more pods than that.')
      noteScenario('601 replicas are wanted, and there are 600.')
      expect(writes(601, many), 'creations and deletions').toBe(1)
    },
  )

  labTest(
    'counts only its own pods in its status',
    {
      scenario:
        'A ReplicaSet has one pod. In its namespace there are also a pod of another ReplicaSet and a pod with another label.',
      rule: 'The status counts the replicas of this owner, and no other pods of the namespace.',
      source: 'kubernetes pkg/controller/replicaset: syncReplicaSet, calculateStatus',
    },
    () => {
      const others = pod('others', { readyFor: 60, metadata: controlledBy(replicaSet('other', 1)) })
      const stranger = pod('stranger', { readyFor: 60, metadata: { labels: { app: 'api' } } })
      const { actions } = reconcileReplicaSet(
        world({ owner: replicaSet('web', 1), pods: [own('a'), others, stranger] }),
      )
      expect(actions).toMatchObject([{ do: 'update', object: { status: { replicas: 1, readyReplicas: 1 } } }])
    },
  )

  labTest(
    'does not count pods that are finished or being deleted in its status either',
    {
      scenario: 'A ReplicaSet wants one pod and has it. Two other pods of it have failed, or are being deleted.',
      rule: 'The status says how many replicas there are. A pod that does not count as a replica is not in it.',
      source: 'kubernetes pkg/controller/replicaset: syncReplicaSet, FilterActivePods',
    },
    () => {
      const pods = [own('a'), own('b', { phase: 'Failed' }), own('c', { metadata: { deletionTimestamp: ago(1) } })]
      const { actions } = reconcileReplicaSet(world({ owner: replicaSet('web', 1), pods }))
      expect(actions).toMatchObject([{ do: 'update', object: { status: { replicas: 1, readyReplicas: 1 } } }])
    },
  )

  labTest(
    'decides nothing if nothing has to change',
    {
      scenario: 'There are three ready pods, and the status says so.',
      rule: 'If the pods and the status are right, the decision has no actions.',
      source: 'kube-controller-manager 1.32: no writes after a restart if nothing changed',
    },
    () => {
      const status = {
        replicas: 3,
        fullyLabeledReplicas: 3,
        readyReplicas: 3,
        availableReplicas: 3,
        observedGeneration: 1,
      }
      const settled = replicaSet('web', 3, { status, metadata: { generation: 1 } })
      const decision = reconcileReplicaSet(world({ owner: settled, pods: [own('a'), own('b'), own('c')] }))
      expect(decision.actions).toEqual([])
      noteRule('If no pod is about to become available, the decision does not ask for another reconcile.')
      expect(decision.requeueAfterMs, 'requeueAfterMs').toBeUndefined()
    },
  )

  labTest(
    'reconciles again when a pod has been ready for long enough',
    {
      scenario: 'minReadySeconds is 30. A pod has been ready for 20 s.',
      rule: 'In 10 s the pod becomes available. There will be no event for that, so the decision asks for another reconcile.',
      source: 'kubernetes pkg/controller/replicaset: syncReplicaSet, enqueueRSAfter',
    },
    () => {
      const patient = replicaSet('web', 1, { spec: { minReadySeconds: 30 } as never })
      const { actions, requeueAfterMs } = reconcileReplicaSet(
        world({ owner: { ...patient, spec: { ...patient.spec!, replicas: 1 } }, pods: [own('a', { readyFor: 20 })] }),
      )
      expectToLookAgain(requeueAfterMs, 10_000)
      const [status] = actions
      expect(status?.do === 'update' && (status.object as typeof patient).status?.availableReplicas).toBeUndefined()
      noteRule(
        'requeueAfterMs is the time until a pod of this owner becomes available, also while expectations are open.',
      )
      noteInput('open expectations, and an unrelated pod that has been ready for 29 s')
      const stranger = pod('stranger', { readyFor: 29, metadata: { labels: { app: 'api' } } })
      const pods = [stranger, own('a', { readyFor: 20 })]
      const decision = reconcileReplicaSet(world({ owner: patient, pods, expectationsMet: false }))
      expectToLookAgain(decision.requeueAfterMs, 10_000)
    },
  )

  labTest(
    'and a ReplicationController differ only in their selectors',
    {
      scenario:
        'A ReplicationController with the selector {app: web} wants 2 replicas. There are two pods without a controller; only one has this label.',
      rule: 'A ReplicationController adopts only orphans that match its selector, which is a map of labels.',
      source: 'kubernetes pkg/controller/replication: a conversion around the ReplicaSet controller',
    },
    () => {
      const spec = { replicas: 2, selector: { app: 'web' }, template: { metadata: { labels: { app: 'web' } } } }
      const controller = stored('ReplicationController', 'rc', { spec, status: { replicas: 0 } })
      const stranger = pod('stranger', { metadata: { labels: { app: 'api' } } })
      const { actions } = reconcileReplicaSet(
        world({ owner: controller, resource: 'replicationControllers', pods: [pod('orphan'), stranger] }),
      )
      expect(words(actions)).toEqual(['patch orphan', 'together 1 create', 'status'])
      expect(actions[0]).toMatchObject({
        patch: { metadata: { ownerReferences: [{ kind: 'ReplicationController', uid: 'uid-rc' }] } },
      })
      noteRule('The status is written to the resource that the world names.')
      expect(actions.at(-1)).toMatchObject({ resource: 'replicationControllers' })
    },
  )
})

labTest(
  'from any state of the cluster, a ReplicaSet gets the number of pods that it wants',
  {
    scenario:
      'There are random pods. Decisions are carried out, but some writes fail, and some pods die. Then the faults stop.',
    rule: 'When the faults have stopped, the ReplicaSet gets exactly as many active pods as it wants, whatever happened before.',
    source: 'the idea of a reconcile loop',
  },
  ({ seed }) => {
    for (const round of seeds(60)) {
      seed(round)
      const random = createRandom(round)
      let count = 0
      const wanted = random.below(7)
      let pods: Stored<Pod>[] = Array.from({ length: random.below(9) }, () => {
        const traits = {
          readyFor: random.chance(0.5) ? 30 : undefined,
          phase: random.pick(['Running', 'Pending', 'Failed']),
        }
        const name = `p${count++}`
        return random.chance(0.7) ? own(name, traits) : pod(name, traits)
      })
      for (let turn = 0; turn < 25; turn++) {
        const faulty = turn < 15
        const decision = reconcileReplicaSet(world({ owner: replicaSet('web', wanted), pods }))
        const writes = decision.actions.flatMap((action): readonly Action[] =>
          action.do === 'together' ? action.writes : [action],
        )
        for (const write of writes) {
          if (faulty && random.chance(0.3)) continue
          if (write.do === 'create') pods = [...pods, own(`p${count++}`)]
          else if (write.do === 'delete') pods = pods.filter(({ metadata }) => metadata.name !== write.name)
          else if (write.do === 'patch') {
            pods = pods.map((one) => (one.metadata.name === write.name ? own(write.name, {}) : one))
          }
        }
        if (faulty && random.chance(0.2)) pods = pods.slice(1)
      }
      const active = pods.filter(({ status }) => status?.phase !== 'Failed')
      noteInput({ replicas: wanted, 'pods in the end': pods.map((one) => `${one.metadata.name} ${one.status?.phase}`) })
      expect(active, `wanted ${wanted}`).toHaveLength(wanted)
    }
  },
)

labTest(
  'after any sequence of calls, an owner waits only for the events that it last expected',
  {
    scenario: 'The owners web and db expect creations and deletions. Events arrive at random, also unexpected ones.',
    rule: 'met is true when all events of the last call of expect were seen after that call, or when it is too long ago.',
    source: 'kubernetes pkg/controller/controller_utils.go: UIDTrackingControllerExpectations',
  },
  (context) =>
    checkSequences(context, {
      count: 40,
      length: 30,
      draw: (random) => ({
        kind: random.pick(['expect', 'creation', 'deletion', 'wait'] as const),
        isOwnerDeleted: random.chance(0.05),
        key: random.pick(['web', 'web', 'db']),
        podKey: random.pick(['a', 'b']),
        asked: { creations: random.below(3), deletions: ['a', 'b'].filter(() => random.chance(0.3)) },
      }),
      play(calls, tell) {
        const expectations = new Expectations()
        let awaited: { key: string; event: string; minute: number }[] = []
        let minute = 0
        const see = (key: string, event: string) => {
          tell(`${key} sees ${event}`)
          const seen = awaited.find((one) => one.key === key && one.event === event)
          awaited = awaited.filter((one) => one !== seen)
        }
        for (const { kind, key, podKey, asked, isOwnerDeleted } of calls) {
          if (isOwnerDeleted) {
            tell(`forget ${key}`)
            expectations.forget(key)
            awaited = awaited.filter((one) => one.key !== key)
          } else if (kind === 'expect') {
            const creations = Array.from({ length: asked.creations }, () => 'a creation')
            const events = [...creations, ...asked.deletions.map((name) => `the deletion of ${name}`)]
            tell(`${key} expects ${events.join(' and ') || 'nothing'}`)
            expectations.expect(key, { ...asked, deletions: [...asked.deletions] }, minute * 60_000)
            awaited = [...awaited.filter((one) => one.key !== key), ...events.map((event) => ({ key, event, minute }))]
          } else if (kind === 'creation') {
            see(key, 'a creation')
            expectations.creationSeen(key)
          } else if (kind === 'deletion') {
            see(key, `the deletion of ${podKey}`)
            expectations.deletionSeen(key, podKey)
          } else {
            tell('2 minutes pass')
            minute += 2
          }
          const waits = awaited.some((one) => one.key === key && minute - one.minute < 5)
          expectEqual(expectations.met(key, minute * 60_000), !waits, `met of ${key}`)
        }
      },
    }),
)

labTest(
  'claim is right for each combination of controller, labels and deletions',
  {
    scenario: 'An owner decides about two pods that are alike.',
    rule: 'An owner keeps its matching pods. Unless it is being deleted, it releases its other pods, and adopts matching orphans that are not being deleted.',
    source: 'kubernetes pkg/controller/controller_ref_manager.go: ClaimObject',
  },
  () => {
    const { ownerReferences } = controlledBy(owner)
    const controllers = {
      'this owner': { ownerReferences },
      none: {},
      'none, but a reference names this owner': { ownerReferences: [{ ...ownerReferences[0], controller: false }] },
      'another ReplicaSet': controlledBy(replicaSet('other', 1)),
      'a Job': controlledBy(stored('Job', 'backup', {})),
    }
    const deletion = (isDeleted: boolean) => (isDeleted ? { deletionTimestamp: ago(1) } : {})
    const cases = combinations({
      ownerIsDeleted: [false, true],
      podIsDeleted: [false, true],
      controller: Object.keys(controllers) as (keyof typeof controllers)[],
      labels: [{ app: 'web' }, { app: 'api' }, { app: 'web', track: 'canary' }, undefined],
    })
    for (const input of cases) {
      const { ownerIsDeleted, podIsDeleted, controller, labels } = input
      const matches = labels?.app === 'web'
      const metadata = {
        ...controllers[controller],
        ...deletion(podIsDeleted),
        labels,
      }
      noteInput(input)
      const claims = claim(
        replicaSet('web', 3, { metadata: deletion(ownerIsDeleted) }),
        { matchLabels: { app: 'web' } },
        [pod('a', { metadata }), pod('b', { metadata })],
      )
      const had = controller === 'this owner'
      const isForeign = controller === 'another ReplicaSet' || controller === 'a Job'
      const isFixed = ownerIsDeleted || isForeign || (podIsDeleted && !had)
      const has = isFixed ? had : matches
      const podsIf = (applies: boolean) => (applies ? ['a', 'b'] : [])
      expectEqual(inNames(claims), {
        claimed: podsIf(has && matches),
        adopt: podsIf(has && !had),
        release: podsIf(had && !has),
      })
    }
  },
)

labTest(
  'a ReplicaSet does each of its jobs, whichever of the others are due',
  {
    scenario:
      'All pods have been ready for 20 s, and minReadySeconds is 30. The Deployment has one more pod, of another revision. Each case runs again with the status that it has written.',
    rule: 'Ownership, the number of pods, the status and the next reconcile are separate jobs. Open expectations stop only creations and deletions. An owner that is being deleted writes only its status.',
    source: 'kubernetes pkg/controller/replicaset: syncReplicaSet',
  },
  () => {
    const cases = combinations({
      ownerIsDeleted: [false, true],
      replicas: [0, 1, 3],
      ownPods: [0, 1, 3],
      orphans: [0, 2],
      relabelled: [0, 1],
      expectationsMet: [true, false],
    })
    const traits = { node: 'n1', readyFor: 20 }
    const ours = ['a', 'b', 'c'].map((name) => own(name, traits))
    const free = ['d', 'e'].map((name) => pod(name, traits))
    const strays = [own('f', { ...traits, metadata: { labels: { app: 'api' } } })]
    const older = pod('older', { ...traits, metadata: controlledBy(replicaSet('older', 1)) })
    for (const input of cases) {
      const { ownerIsDeleted, replicas, ownPods, orphans, relabelled, expectationsMet } = input
      const pods = [...ours.slice(0, ownPods), ...free.slice(0, orphans), ...strays.slice(0, relabelled)]
      const neighbours = [...pods, older]
      const present = ownPods + (ownerIsDeleted ? 0 : orphans)
      const afterwards = expectationsMet && !ownerIsDeleted ? replicas : present
      let patient = replicaSet('web', replicas, {
        metadata: ownerIsDeleted ? { deletionTimestamp: ago(1) } : {},
        spec: { ...owner.spec!, replicas, minReadySeconds: 30 },
        status: { replicas: 9 },
      })
      for (const statusIsRight of [false, true]) {
        noteInput({ ...input, statusIsRight })
        const { actions, requeueAfterMs } = reconcileReplicaSet(
          world({ owner: patient, pods: neighbours, neighbours, expectationsMet }),
        )
        const writes = actions.flatMap((action): readonly Action[] =>
          action.do === 'together' ? action.writes : [action],
        )
        const count = (verb: string) => writes.filter((write) => write.do === verb).length
        expectEqual(count('patch'), ownerIsDeleted ? 0 : orphans + relabelled, 'the number of patches')
        expectEqual(count('create'), Math.max(0, afterwards - present), 'the number of creations')
        expectEqual(count('delete'), Math.max(0, present - afterwards), 'the number of deletions')
        expectEqual(count('update'), statusIsRight ? 0 : 1, 'the number of status updates')
        if (present > 0 && afterwards > 0) expectToLookAgain(requeueAfterMs, 10_000)
        for (const write of writes) if (write.do === 'update') patient = write.object as typeof patient
        if (afterwards === present) expectEqual(patient.status?.replicas, present, 'status.replicas')
        const verbs = writes.map((write) => write.do)
        const inOrder = ['patch', 'create', 'delete', 'update'].flatMap((verb) => verbs.filter((one) => one === verb))
        expectEqual(verbs, inOrder, 'the order of the writes')
      }
    }
  },
)

labTest(
  'each kind of pod counts in the same way, wherever it is in the list',
  {
    scenario: 'A ReplicaSet with the selector "app In (web, canary)" wants 2 replicas. minReadySeconds is 30.',
    rule: 'Each matching pod is a replica, unless it has ended or is being deleted. The next reconcile is due when the first replica becomes available.',
    source: 'kubernetes pkg/controller/replicaset: syncReplicaSet',
  },
  () => {
    const selector = { matchExpressions: [{ key: 'app', operator: 'In', values: ['web', 'canary'] }] }
    const patient = replicaSet('web', 2, { spec: { selector, minReadySeconds: 30 } })
    const kinds = [
      { traits: { readyFor: 20 }, isReplica: true, waitMs: 10_000 },
      { traits: { readyFor: 25, metadata: { labels: { app: 'canary' } } }, isReplica: true, waitMs: 5_000 },
      { traits: { phase: 'Pending', readyFor: undefined, node: undefined }, isReplica: true },
      { traits: { phase: 'Unknown', readyFor: undefined }, isReplica: true },
      { traits: { phase: 'Succeeded', readyFor: undefined }, isReplica: false },
      { traits: { metadata: { deletionTimestamp: ago(1) } }, isReplica: false },
    ]
    for (const list of listsOf(kinds, 2)) {
      noteInput({ pods: list.map(({ traits }) => traits) })
      const pods = list.map(({ traits }, index) => own(`p${index}`, traits))
      const { actions, requeueAfterMs } = reconcileReplicaSet(world({ owner: patient, pods }))
      const missing = 2 - list.filter(({ isReplica }) => isReplica).length
      expectEqual(words(actions), [...Array(missing).fill('together 1 create'), 'status'], 'the actions')
      const waitsMs = list.flatMap(({ waitMs }) => waitMs ?? [])
      if (waitsMs.length > 0) expectToLookAgain(requeueAfterMs, Math.min(...waitsMs))
    }
  },
)
