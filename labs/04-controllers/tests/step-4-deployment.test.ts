/** Step 4.4: a Deployment finds or creates its ReplicaSet, numbers its revisions, and replaces all pods at once. */
import { describe, expect } from 'vitest'
import * as recreateModule from '#controllers/deployment/recreate.ts'
import * as revisionsModule from '#controllers/deployment/revisions.ts'
import * as rolloutModule from '#controllers/deployment/rollout.ts'
import * as templateHashModule from '#controllers/deployment/template-hash.ts'
import { reconcileDeployment } from '#controllers/given/deployment/reconcile.ts'
import { newReplicaSetName } from '#controllers/given/deployment/replica-set-writes.ts'
import type { ReplicaSet, Stored } from '#kit/api/objects.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { ago, controlledBy, deployment, NOW_MS, pod, replicaSet, template } from './support/objects.ts'

const { recreateStep } = withFrozenInputs(recreateModule)
const { revisionAnnotations } = withFrozenInputs(revisionsModule)
const { findNewReplicaSet } = withFrozenInputs(rolloutModule)
const { podTemplateHash } = withFrozenInputs(templateHashModule)

const REVISION = 'deployment.kubernetes.io/revision'
const HISTORY = 'deployment.kubernetes.io/revision-history'

/** A ReplicaSet as the Deployment creates it: its template has the label pod-template-hash. */
const made = (
  name: string,
  image: string,
  replicas = 0,
  annotations: Record<string, string> = {},
): Stored<ReplicaSet> => {
  const hash = { 'pod-template-hash': name }
  const labelled = { ...template(image), metadata: { labels: { app: 'web', ...hash } } }
  const spec = { replicas, selector: { matchLabels: { app: 'web', ...hash } }, template: labelled }
  const metadata = { ...controlledBy(deployment({})), labels: { app: 'web', ...hash }, annotations }
  return replicaSet(name, replicas, {
    spec,
    metadata,
    status: { replicas, readyReplicas: replicas, availableReplicas: replicas },
  })
}
const podOf = (owner: Stored<ReplicaSet>, name: string, traits: Parameters<typeof pod>[1] = {}) =>
  pod(name, { readyFor: 60, ...traits, metadata: { ...controlledBy(owner), ...traits.metadata } })

describe('the hash of a template', () => {
  labTest(
    'is the same for equal templates, in whatever order their fields are',
    {
      scenario: 'Two templates differ only in the order of their fields.',
      rule: 'The name of the ReplicaSet must not depend on the order of fields.',
      source: 'kubernetes pkg/controller/controller_utils.go: ComputeHash',
    },
    () => {
      const one = {
        metadata: { labels: { app: 'web', tier: 'front' } },
        spec: { containers: [{ name: 'main', image: 'web:1' }] },
      }
      const other = {
        spec: { containers: [{ image: 'web:1', name: 'main' }] },
        metadata: { labels: { tier: 'front', app: 'web' } },
      }
      expect(podTemplateHash(one)).toBe(podTemplateHash(other))
    },
  )

  labTest(
    'is different for different templates, and for different collision counts',
    {
      scenario: 'A hundred templates have different images. One template is used with the collision counts 0 to 4.',
      rule: 'Different templates have different names. If a name is taken, a higher collision count gives another one.',
      source: 'kubernetes pkg/controller/deployment/sync.go: collisionCount',
    },
    () => {
      const images = Array.from({ length: 100 }, (_, count) => podTemplateHash(template(`web:${count}`)))
      noteInput('the number of different hashes of 100 templates')
      expect(new Set(images).size).toBe(100)
      noteInput('the number of different hashes for the collision counts 0 to 4')
      const counts = [0, 1, 2, 3, 4].map((count) => podTemplateHash(template(), count))
      expect(new Set(counts).size).toBe(5)
      noteRule('A collision count of 0 is the same as none.')
      expect(podTemplateHash(template(), 0)).toBe(podTemplateHash(template()))
      noteRule('The whole template goes into the hash, also its metadata.')
      noteInput('two templates that differ only in an annotation')
      const restarted = { ...template(), metadata: { ...template().metadata, annotations: { restartedAt: 'now' } } }
      expect(podTemplateHash(restarted)).not.toBe(podTemplateHash(template()))
    },
  )

  labTest(
    'can be a label and part of a name',
    {
      scenario: 'The hashes of a hundred templates.',
      rule: 'The hash has at most ten characters, all of them from ALPHABET.',
      source: 'apimachinery util/rand: SafeEncodeString',
    },
    () => {
      for (let count = 0; count < 100; count++) {
        expect(podTemplateHash(template(`web:${count}`))).toMatch(/^[bcdfghjklmnpqrstvwxz2456789]{1,10}$/)
      }
    },
  )
})

describe('finding the new ReplicaSet', () => {
  labTest(
    'ignores the label pod-template-hash',
    {
      scenario: 'There are ReplicaSets with the images web:1 and web:2. The Deployment has web:2, and then web:3.',
      rule: 'The label pod-template-hash, which the controller has added, is no difference between two templates.',
      source: 'kubernetes deployment_util.go: EqualIgnoreHash',
    },
    () => {
      const sets = [made('web-a', 'web:1'), made('web-b', 'web:2')]
      noteInput('the Deployment has web:2')
      expect(findNewReplicaSet(deployment({ template: template('web:2') }), sets)?.metadata.name).toBe('web-b')
      noteRule('If no ReplicaSet has the template, the result is undefined.')
      noteInput('the Deployment has web:3')
      expect(findNewReplicaSet(deployment({ template: template('web:3') }), sets)).toBeUndefined()
    },
  )

  labTest(
    'ignores the order of fields',
    {
      scenario: 'The template of a ReplicaSet has the same fields as that of the Deployment, but in another order.',
      rule: 'Templates are equal if their fields are equal. Their JSON texts may differ.',
      source: 'kubernetes deployment_util.go: EqualIgnoreHash (apiequality.Semantic.DeepEqual)',
    },
    () => {
      const same = made('web-a', 'web:1')
      const { metadata, spec } = same.spec!.template!
      const reordered = { ...same, spec: { ...same.spec!, template: { spec, metadata } } }
      expect(findNewReplicaSet(deployment({}), [reordered])?.metadata.name).toBe('web-a')
    },
  )

  labTest(
    'notices every other difference',
    {
      scenario:
        'The only difference of a template is an annotation, which `kubectl rollout restart` sets. In the second case, it is a label.',
      rule: 'Any change of the template is a new revision.',
      source: 'kubernetes pkg/controller/deployment/sync.go',
    },
    () => {
      const sets = [made('web-a', 'web:1')]
      const restarted = {
        ...template(),
        metadata: { labels: { app: 'web' }, annotations: { 'kubectl.kubernetes.io/restartedAt': 'now' } },
      }
      const relabelled = { ...template(), metadata: { labels: { app: 'web', tier: 'front' } } }
      noteInput('a template with one more annotation')
      expect(findNewReplicaSet(deployment({ template: restarted }), sets)).toBeUndefined()
      noteInput('a template with one more label')
      expect(findNewReplicaSet(deployment({ template: relabelled }), sets)).toBeUndefined()
    },
  )

  labTest(
    'chooses the oldest of several ReplicaSets',
    {
      scenario: 'Two ReplicaSets have the template of the Deployment. The older one is last in the list.',
      rule: 'Every reconcile must choose the same one; otherwise the rollout never ends.',
      source: 'kubernetes deployment_util.go: FindNewReplicaSet',
    },
    () => {
      const younger = made('web-a', 'web:1')
      const older = made('web-b', 'web:1')
      const sets = [{ ...younger, metadata: { ...younger.metadata, creationTimestamp: ago(10) } }, older]
      expect(findNewReplicaSet(deployment({}), sets)?.metadata.name).toBe('web-b')
      noteRule('The answer never depends on the order of the list, even if two ReplicaSets have the same age.')
      noteInput('web-a and web-b were created in the same second')
      const chosen = (...all: Stored<ReplicaSet>[]) => findNewReplicaSet(deployment({}), all)?.metadata.name
      expect(chosen(older, younger)).toBe(chosen(younger, older))
    },
  )
})

describe('revisions', () => {
  labTest(
    'count up',
    {
      scenario:
        'The first ReplicaSet of a Deployment is created. In the second case, there are old ones with the revisions 2 and 5.',
      rule: 'The new revision is one more than the highest old one.',
      source: 'kubernetes deployment_util.go: MaxRevision',
    },
    () => {
      noteInput('no old ReplicaSet')
      expect(revisionAnnotations(deployment({}), undefined, [])).toEqual({ [REVISION]: '1' })
      noteInput('the old revisions 2 and 5')
      const old = [made('web-a', 'web:1', 0, { [REVISION]: '2' }), made('web-b', 'web:2', 0, { [REVISION]: '5' })]
      expect(revisionAnnotations(deployment({}), undefined, old)).toEqual({ [REVISION]: '6' })
      noteInput('the old revisions 10 and 9')
      const many = [made('web-a', 'web:1', 0, { [REVISION]: '10' }), made('web-b', 'web:2', 0, { [REVISION]: '9' })]
      expect(revisionAnnotations(deployment({}), undefined, many)).toEqual({ [REVISION]: '11' })
      noteRule('A ReplicaSet that had no revision gets no history.')
      noteInput('the new ReplicaSet exists without annotations; the old revisions are 2 and 5')
      expect(revisionAnnotations(deployment({}), made('web-c', 'web:3'), old)).toEqual({ [REVISION]: '6' })
    },
  )

  labTest(
    'stay the same while the ReplicaSet is the newest',
    {
      scenario: 'The new ReplicaSet has the revision 3, the old one has 2.',
      rule: 'If its revision is the highest already, it keeps it.',
      source: 'kubernetes deployment_util.go: SetNewReplicaSetAnnotations',
    },
    () => {
      const now = made('web-b', 'web:2', 1, { [REVISION]: '3', [HISTORY]: '1' })
      const old = [made('web-a', 'web:1', 0, { [REVISION]: '2' })]
      expect(revisionAnnotations(deployment({}), now, old)).toEqual({ [REVISION]: '3', [HISTORY]: '1' })
      noteInput('its revision is 7, and the highest old one is 2')
      expect(revisionAnnotations(deployment({}), made('web-b', 'web:2', 1, { [REVISION]: '7' }), old)).toEqual({
        [REVISION]: '7',
      })
      noteRule('It keeps its revision only if that is higher than all old ones.')
      noteInput('its revision is 2, and the highest old one is 2, too')
      expect(revisionAnnotations(deployment({}), made('web-b', 'web:2', 1, { [REVISION]: '2' }), old)).toEqual({
        [REVISION]: '3',
        [HISTORY]: '2',
      })
    },
  )

  labTest(
    'keep a history if an old template is used again',
    {
      scenario:
        'After an undo, the ReplicaSet with the revision 1 is the new one again. Later the same happens once more, when it has the revision 3.',
      rule: 'It gets the highest revision. Its former revisions are added to the annotation revision-history.',
      source: 'kubernetes pkg/controller/deployment/sync.go',
    },
    () => {
      const old = [made('web-b', 'web:2', 2, { [REVISION]: '2' })]
      const undone = revisionAnnotations(deployment({}), made('web-a', 'web:1', 0, { [REVISION]: '1' }), old)
      noteInput('its revision is 1, and the highest old one is 2')
      expect(undone).toEqual({ [REVISION]: '3', [HISTORY]: '1' })
      noteInput('its revision is 3 and its history "1"; the highest old one is 4')
      const later = [made('web-b', 'web:2', 2, { [REVISION]: '4' })]
      expect(revisionAnnotations(deployment({}), made('web-a', 'web:1', 0, undone), later)).toEqual({
        [REVISION]: '5',
        [HISTORY]: '1,3',
      })
    },
  )

  labTest(
    'come with the annotations of the Deployment',
    {
      scenario:
        'The Deployment has a change-cause, a last-applied-configuration and a revision. Then its change-cause changes, while the ReplicaSet still has the old one.',
      rule: '`kubectl rollout history` reads the change-cause from the ReplicaSet, so the value of the Deployment wins. Annotations in NOT_INHERITED are not copied.',
      source: 'kubernetes deployment_util.go: annotationsToSkip',
    },
    () => {
      const annotations = {
        'kubernetes.io/change-cause': 'web:2',
        'kubectl.kubernetes.io/last-applied-configuration': '{}',
        [REVISION]: '7',
      }
      noteInput('no ReplicaSet yet')
      expect(revisionAnnotations(deployment({}, { metadata: { annotations } }), undefined, [])).toEqual({
        'kubernetes.io/change-cause': 'web:2',
        [REVISION]: '1',
      })
      noteInput('a ReplicaSet with the change-cause web:1')
      const before = made('web-a', 'web:1', 1, { 'kubernetes.io/change-cause': 'web:1', [REVISION]: '1' })
      expect(revisionAnnotations(deployment({}, { metadata: { annotations } }), before, [])).toEqual({
        'kubernetes.io/change-cause': 'web:2',
        [REVISION]: '1',
      })
      noteRule('An annotation with an empty value is copied, too.')
      noteInput('the Deployment has the annotation reviewed=""')
      const marked = deployment({}, { metadata: { annotations: { reviewed: '' } } })
      expect(revisionAnnotations(marked, undefined, [])).toEqual({ reviewed: '', [REVISION]: '1' })
      noteRule(
        'The ReplicaSet keeps the annotations that it has, also those in NOT_INHERITED, and also with a new revision.',
      )
      const own = { note: 'mine', 'deployment.kubernetes.io/max-replicas': '4' }
      noteInput({ 'annotations of the ReplicaSet': own })
      expect(revisionAnnotations(deployment({}), made('web-a', 'web:1', 1, own), [])).toEqual({
        ...own,
        [REVISION]: '1',
      })
    },
  )
})

describe('Recreate', () => {
  const wanted = deployment({ replicas: 3, strategy: { type: 'Recreate' }, template: template('web:2') })
  const old = made('web-a', 'web:1', 3)
  const gone = made('web-a', 'web:1', 0)

  labTest(
    'first scales the old ReplicaSets to 0',
    {
      scenario: 'An old ReplicaSet has 3 replicas. The new one does not exist yet.',
      rule: 'All old pods must stop before new ones start.',
      source: 'kubernetes pkg/controller/deployment/recreate.go',
    },
    () => {
      const step = recreateStep({ deployment: wanted, oldReplicaSets: [old] }, [podOf(old, 'a')])
      expect(step).toEqual({ scaleTo: { 'web-a': 0 } })
      noteInput('two old ReplicaSets want 3 pods and 1 pod, and have none yet; the new one exists, with 0')
      const rollout = {
        deployment: wanted,
        newReplicaSet: made('web-b', 'web:2', 0),
        oldReplicaSets: [old, made('web-c', 'web:0', 1)],
      }
      expect(recreateStep(rollout, [])).toEqual({ scaleTo: { 'web-a': 0, 'web-c': 0 } })
      noteRule('The spec says how many pods a ReplicaSet wants. Its status only counts those that exist already.')
      noteInput('the old ReplicaSet has spec.replicas: 3 and status.replicas: 0')
      const starting = { ...old, status: { replicas: 0 } }
      expect(recreateStep({ deployment: wanted, oldReplicaSets: [starting] }, [])).toEqual({ scaleTo: { 'web-a': 0 } })
    },
  )

  labTest(
    'then waits until the last old pod has stopped',
    {
      scenario: 'The old ReplicaSet has 0 replicas, but it still has pods.',
      rule: 'No new pod is created while an old one may still run, and a terminating pod may. So the step is empty.',
      source: 'kubernetes pkg/controller/deployment/recreate.go: oldPodsRunning',
    },
    () => {
      const rollout = { deployment: wanted, oldReplicaSets: [gone] }
      const terminating = podOf(gone, 'a', { metadata: { deletionTimestamp: ago(1) } })
      const failed = podOf(gone, 'b', { phase: 'Failed' })
      noteInput('one old pod is terminating')
      expect(recreateStep(rollout, [terminating])).toEqual({ scaleTo: {} })
      for (const phase of ['Pending', 'Unknown', 'Running']) {
        noteInput(`one old pod has failed, and another one is in phase ${phase}`)
        expect(recreateStep(rollout, [failed, podOf(gone, 'c', { phase })])).toEqual({ scaleTo: {} })
      }
      noteInput('one old pod is terminating, and the new ReplicaSet exists with 0 replicas')
      expect(recreateStep({ ...rollout, newReplicaSet: made('web-b', 'web:2', 0) }, [terminating])).toEqual({
        scaleTo: {},
      })
      noteRule('A finished pod does not run any more, so there is no need to wait for it.')
      noteInput('one old pod has failed, and one has succeeded')
      expect(recreateStep(rollout, [failed, podOf(gone, 'c', { phase: 'Succeeded' })])).toEqual({
        createWith: 3,
        scaleTo: {},
      })
    },
  )

  labTest(
    'then creates or scales the new ReplicaSet',
    {
      scenario:
        'All old pods are gone, and 3 replicas are wanted. The new ReplicaSet does not exist, or it has 0, 1 or 3 replicas.',
      rule: 'The new ReplicaSet gets the wanted size. Its own pods are new pods: there is no need to wait for them.',
      source: 'kubernetes pkg/controller/deployment/recreate.go: scaleUpNewReplicaSetForRecreate',
    },
    () => {
      noteInput('no new ReplicaSet')
      expect(recreateStep({ deployment: wanted, oldReplicaSets: [gone] }, [])).toEqual({ createWith: 3, scaleTo: {} })
      noteInput('the new ReplicaSet has 0 replicas')
      const empty = made('web-b', 'web:2', 0)
      expect(recreateStep({ deployment: wanted, newReplicaSet: empty, oldReplicaSets: [gone] }, [])).toEqual({
        scaleTo: { 'web-b': 3 },
      })
      noteInput('the new ReplicaSet has 1 replica, whose pod runs')
      const one = made('web-b', 'web:2', 1)
      const scaling = recreateStep({ deployment: wanted, newReplicaSet: one, oldReplicaSets: [gone] }, [
        podOf(one, 'n'),
      ])
      expect(scaling).toEqual({ scaleTo: { 'web-b': 3 } })
      noteRule('If the new ReplicaSet has the wanted size, the step is empty.')
      noteInput('the new ReplicaSet has 3 replicas')
      const full = made('web-b', 'web:2', 3)
      const step = recreateStep({ deployment: wanted, newReplicaSet: full, oldReplicaSets: [gone] }, [podOf(full, 'n')])
      expect(step).toEqual({ scaleTo: {} })
      noteInput('the new ReplicaSet has spec.replicas: 3 and status.replicas: 0')
      const starting = { ...full, status: { replicas: 0 } }
      expect(recreateStep({ deployment: wanted, newReplicaSet: starting, oldReplicaSets: [gone] }, [])).toEqual({
        scaleTo: {},
      })
      const none = { deployment: deployment({ ...wanted.spec, replicas: 0 }), oldReplicaSets: [gone] }
      noteRule('The new ReplicaSet gets the wanted size, also if that is smaller, or 0.')
      noteInput('0 replicas are wanted, and the new ReplicaSet has 3')
      expect(recreateStep({ ...none, newReplicaSet: full }, [])).toEqual({ scaleTo: { 'web-b': 0 } })
      noteInput('0 replicas are wanted, and there is no new ReplicaSet')
      expect(recreateStep(none, [])).toEqual({ createWith: 0, scaleTo: {} })
    },
  )
})

labTest(
  'if the name of the new ReplicaSet is taken, the Deployment chooses another one',
  {
    scenario: 'A ReplicaSet of another owner has the name that the new one would get.',
    rule: 'The collision count in the status goes up by one, which changes the hash. In this reconcile, nothing is created.',
    source: 'kubernetes pkg/controller/deployment/sync.go: getNewReplicaSet, AlreadyExists',
  },
  () => {
    const ours = deployment({ replicas: 1, strategy: { type: 'Recreate' } })
    const taken = replicaSet(newReplicaSetName(ours), 1, {
      metadata: controlledBy(replicaSet('stranger', 1)),
    })
    const world = { deployment: ours, replicaSets: [taken], pods: [], nowMs: NOW_MS }
    const { actions } = reconcileDeployment(world)
    expect(actions).toMatchObject([{ do: 'update', subresource: 'status', object: { status: { collisionCount: 1 } } }])
  },
)
