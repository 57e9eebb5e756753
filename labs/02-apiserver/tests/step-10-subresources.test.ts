/** Step 2.10: subresources. */
import { describe, expect } from 'vitest'
import * as bindingModule from '#apiserver/subresources/binding.ts'
import * as scaleModule from '#apiserver/subresources/scale.ts'
import * as statusModule from '#apiserver/subresources/status.ts'
import type { Pod } from '#kit/api/objects.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectRefusal, NOW, stored } from './fixtures.ts'

const { bindPod } = withFrozenInputs(bindingModule)
const { scaleOf, withScale } = withFrozenInputs(scaleModule)
const { onlyStatus } = withFrozenInputs(statusModule)

describe('/status', () => {
  labTest(
    'changes the status, and not the spec',
    {
      scenario:
        'A controller puts a whole object back: with a new status, an old spec, old data, and a field that the stored object lacks.',
      rule: 'The spec and all other fields stay as they are stored, so that an old copy cannot undo a user’s change.',
      source: 'kubernetes pkg/registry/apps/deployment/strategy.go (deploymentStatusStrategy)',
    },
    () => {
      const old = stored({}, { spec: { replicas: 5 }, data: { a: 'stored' }, status: { replicas: 1 } })
      const draft = stored({}, { spec: { replicas: 3 }, data: { a: 'sent' }, extra: true, status: { replicas: 2 } })
      noteInput({ draft, old })
      expect(onlyStatus(draft, old)).toEqual({ ...old, status: { replicas: 2 } })
      noteRule('The status is replaced as a whole. A field that the new one lacks is gone.')
      const ready = { ...old, status: { replicas: 1, readyReplicas: 1 } }
      noteInput({ draft, old: ready })
      expect(onlyStatus(draft, ready).status).toEqual({ replicas: 2 })
    },
  )

  labTest(
    'takes the metadata that was sent',
    {
      scenario: 'A controller sends a status, and has added an annotation.',
      rule: 'The metadata of the result is that of the draft: controllers may write annotations together with the status.',
      source: 'kubernetes pkg/registry/apps/deployment/strategy.go (deploymentStatusStrategy)',
    },
    () => {
      const draft = stored({ annotations: { a: 'b' } }, { status: { replicas: 2 } })
      expect(onlyStatus(draft, stored({ labels: { app: 'web' } })).metadata).toEqual(draft.metadata)
    },
  )

  labTest(
    'keeps the stored metadata if none was sent',
    {
      scenario: 'A client sends only a status.',
      rule: 'The metadata of the draft counts only if there is any. Otherwise the stored metadata stays.',
      source: 'kubernetes pkg/registry/apps/deployment/strategy.go (deploymentStatusStrategy)',
    },
    () => {
      const old = stored({ labels: { app: 'web' } })
      expect(onlyStatus({ status: { replicas: 2 } }, old).metadata).toEqual(old.metadata)
    },
  )

  labTest(
    'can remove the status',
    {
      scenario: 'The new object has no status.',
      rule: 'The status of the new object replaces the old one, even if there is none.',
      source: 'kubernetes pkg/registry (StatusStrategy)',
    },
    () => {
      const old = stored({}, { spec: {}, status: { replicas: 1 } })
      expect(onlyStatus(stored({}, { spec: {} }), old).status, 'status').toBeUndefined()
    },
  )
})

describe('/scale', () => {
  const deployment = stored(
    { labels: { a: 'b' }, generation: 3 },
    {
      kind: 'Deployment',
      spec: {
        replicas: 3,
        paused: true,
        selector: {
          matchLabels: { app: 'web' },
          matchExpressions: [{ key: 'tier', operator: 'In', values: ['b', 'a'] }],
        },
      },
      status: { replicas: 2, readyReplicas: 1 },
    },
  )

  labTest(
    'shows the wanted and the current number of replicas',
    {
      scenario: 'A Deployment that wants 3 replicas and has 2.',
      rule: 'A Scale has both numbers, and the selector as text. Of the metadata, it has only name, namespace, uid, resourceVersion and creationTimestamp.',
      source: 'kubernetes pkg/registry/apps/deployment/storage/storage.go (scaleFromDeployment)',
    },
    () => {
      expect(scaleOf(deployment)).toEqual({
        kind: 'Scale',
        apiVersion: 'autoscaling/v1',
        metadata: {
          name: 'web',
          namespace: 'default',
          uid: 'uid-1',
          resourceVersion: '7',
          creationTimestamp: '2025-12-31T00:00:00Z',
        },
        spec: { replicas: 3 },
        status: { replicas: 2, selector: 'app=web,tier in (a,b)' },
      })
    },
  )

  labTest(
    'is the same for a ReplicationController, whose selector is only a map',
    {
      scenario: 'A ReplicationController that has no status yet.',
      rule: 'selectorText turns both kinds of selectors into text. Unknown numbers are 0.',
      source: 'kubernetes pkg/registry/core/replicationcontroller/storage/storage.go (scaleFromRC)',
    },
    () => {
      const controller = stored({}, { spec: { replicas: 1, selector: { app: 'web', a: 'b' } } })
      expect(scaleOf(controller)).toMatchObject({
        spec: { replicas: 1 },
        status: { replicas: 0, selector: 'a=b,app=web' },
      })
      expect(scaleOf(stored({}, { spec: {} })).spec, 'without a number').toBeOneOf([{}, { replicas: 0 }])
    },
  )

  labTest(
    'changes the number of replicas and nothing else',
    {
      scenario:
        'A Deployment with 3 replicas, at version 7, gets a Scale: with 0 replicas, without a number, or as in the input.',
      rule: 'The rest of the spec stays. 0 is a valid number. The argument is not changed.',
      source: 'kubernetes pkg/registry/apps/deployment/storage/storage.go (ScaleREST.Update)',
    },
    () => {
      noteInput({ spec: { replicas: 0 } })
      const scaled = withScale(deployment, { spec: { replicas: 0 } })
      expect(scaled.spec).toEqual({ ...(deployment.spec as object), replicas: 0 })
      noteRule('A Scale without a number means 0.')
      noteInput('a Scale without a spec')
      expect(withScale(deployment, {}).spec).toMatchObject({ replicas: 0 })
      noteRule('A Scale changes only the number of replicas. Without a resourceVersion, it is always accepted.')
      const sent = { metadata: { name: 'web', labels: { c: 'd' } }, spec: { replicas: 4 }, status: { replicas: 9 } }
      noteInput(sent)
      expect(withScale(deployment, sent)).toEqual({
        ...deployment,
        spec: { ...(deployment.spec as object), replicas: 4 },
      })
    },
  )

  labTest(
    'does not overwrite a change that its sender has not seen',
    {
      scenario:
        'An autoscaler has read the Scale at version 6, and sends it back. The Deployment is at version 7 by now.',
      rule: 'Given code must be able to refuse this update. It compares the resourceVersion of your result with the stored one.',
      source: 'kubernetes pkg/registry/apps/deployment/storage/storage.go (scaleUpdatedObjectInfo)',
    },
    () => {
      const scale = { metadata: { resourceVersion: '6' }, spec: { replicas: 4 } }
      expect(withScale(deployment, scale).metadata).toEqual({ ...deployment.metadata, resourceVersion: '6' })
    },
  )
})

describe('/binding', () => {
  const binding = { target: { kind: 'Node', name: 'node-1' } }

  labTest(
    'assigns the pod to a node, and records the time',
    {
      scenario: 'A pending pod. The scheduler has reported before that no node fits.',
      rule: 'Sets spec.nodeName, and replaces the old condition PodScheduled by PodScheduled=True. The rest of the spec and of the status stays.',
      source: 'kubernetes pkg/registry/core/pod/storage/storage.go (setPodNodeAndMetadata)',
    },
    () => {
      const pod = stored(
        {},
        {
          spec: { containers: [] },
          status: {
            phase: 'Pending',
            conditions: [
              { type: 'PodScheduled', status: 'False', reason: 'Unschedulable' },
              { type: 'Other', status: 'True' },
            ],
          },
        },
      )
      const bound = bindPod(pod, binding, NOW) as Pod
      // The order of the conditions means nothing.
      const conditions = bound.status?.conditions?.toSorted((a, b) => a.type.localeCompare(b.type))
      expect({ ...bound, metadata: pod.metadata, status: { ...bound.status, conditions } }).toEqual(
        stored(
          {},
          {
            spec: { containers: [], nodeName: 'node-1' },
            status: {
              phase: 'Pending',
              conditions: [
                { type: 'Other', status: 'True' },
                { type: 'PodScheduled', status: 'True', lastProbeTime: null, lastTransitionTime: NOW },
              ],
            },
          },
        ),
      )
      noteRule('A pod without a status gets the condition, too.')
      noteInput('a pod without a status')
      expect(bindPod(stored({}, { spec: {} }), binding, NOW).status).toMatchObject({
        conditions: [{ type: 'PodScheduled', status: 'True' }],
      })
    },
  )

  labTest(
    'without annotations does not change the metadata',
    {
      scenario: 'Neither the pod nor the binding has annotations.',
      rule: 'The metadata of the pod stays as it is. It gets no empty map of annotations.',
      source: 'kubernetes pkg/registry/core/pod/storage/storage.go (setPodNodeAndMetadata)',
    },
    () => {
      const pod = stored({}, { spec: {} })
      expect(bindPod(pod, binding, NOW).metadata).toEqual(pod.metadata)
    },
  )

  labTest(
    'copies annotations to the pod',
    {
      scenario: 'The binding has annotations in which the scheduler says why it chose the node.',
      rule: 'The annotations of the binding are added to those of the pod, and replace them if the keys are equal.',
      source: 'kubernetes pkg/registry/core/pod/storage/storage.go (setPodNodeAndMetadata)',
    },
    () => {
      const pod = stored({ annotations: { a: '1', b: '1' } }, { spec: {} })
      const noted = bindPod(pod, { ...binding, metadata: { annotations: { b: '2', c: '2' } } }, NOW)
      expect(noted.metadata?.annotations).toEqual({ a: '1', b: '2', c: '2' })
      const first = bindPod(stored({}, { spec: {} }), { ...binding, metadata: { annotations: { b: '2' } } }, NOW)
      expect(first.metadata?.annotations, 'a single one').toEqual({ b: '2' })
      noteRule(
        'The pod keeps its other metadata, and takes nothing else from that of the binding, except perhaps its labels.',
      )
      const labelled = { ...binding, metadata: { name: 'web', labels: { c: 'd' }, annotations: { b: '2' } } }
      noteInput({ pod: pod.metadata, binding: labelled.metadata })
      const { labels = { c: 'd' }, ...others } = bindPod(pod, labelled, NOW).metadata ?? {}
      expect(others).toEqual({ ...pod.metadata, annotations: { a: '1', b: '2' } })
      expect(labels).toEqual({ c: 'd' })
      noteInput({ pod: pod.metadata, binding })
      expect(bindPod(pod, binding, NOW).metadata).toEqual(pod.metadata)
    },
  )

  labTest(
    'is possible only once',
    {
      scenario: 'The pod web is on node-1 already. A second scheduler sends a binding for it.',
      rule: 'A pod never moves. The second one gets a Conflict, even for the same node. It names the node that the pod has.',
      source: 'kubernetes pkg/registry/core/pod/storage/storage.go (BindingREST)',
    },
    () => {
      const bound = stored({}, { spec: { nodeName: 'node-1' } })
      for (const name of ['node-1', 'node-2']) {
        expectRefusal({ target: { kind: 'Node', name } }, (second) => bindPod(bound, second, NOW), {
          code: 409,
          reason: 'Conflict',
          message: 'Operation cannot be fulfilled on pods/binding "web": pod web is already assigned to node "node-1"',
        })
      }
    },
  )

  labTest(
    'is refused for a pod that is being deleted',
    {
      scenario: 'The pod was deleted while the scheduler was choosing a node.',
      rule: 'A pod that is being deleted must not be started.',
      source: 'kubernetes pkg/registry/core/pod/storage/storage.go (BindingREST)',
    },
    () => {
      expectRefusal({ deletionTimestamp: NOW }, (metadata) => bindPod(stored(metadata, { spec: {} }), binding, NOW), {
        code: 409,
        message:
          'Operation cannot be fulfilled on pods/binding "web": pod web is being deleted, cannot be assigned to a host',
      })
    },
  )
})
