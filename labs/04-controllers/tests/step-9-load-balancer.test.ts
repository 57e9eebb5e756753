/** Step 4.9: the addresses of a Service of type LoadBalancer. */
import { describe, expect } from 'vitest'
import * as loadBalancerModule from '#controllers/cloud/load-balancer.ts'
import type { Service, Stored } from '#kit/api/objects.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { ago, node, service } from './support/objects.ts'

const { ingressAddresses, reconcileLoadBalancer } = withFrozenInputs(loadBalancerModule)

const nodes = [node('n2', 'True', { address: '10.0.0.2' }), node('n1', 'True', { address: '10.0.0.1' })]
const both = ['10.0.0.1', '10.0.0.2'].map((ip) => ({ ip, ipMode: 'VIP' }))
const balanced = (more: Service['spec'] = {}, ingress?: object[]) =>
  service('web', { type: 'LoadBalancer', ...more }, ingress ? { status: { loadBalancer: { ingress } } } : {})
/** What the decision writes: the ingress list, or nothing. */
const written = (of: Stored<Service>, on = nodes) => {
  const update = reconcileLoadBalancer({ service: of, nodes: on }).actions.find((action) => action.do === 'update')
  return update && ((update.object as Service).status?.loadBalancer?.ingress ?? 'none')
}
const notes = (of: Stored<Service>, on = nodes) =>
  reconcileLoadBalancer({ service: of, nodes: on }).actions.map((action) =>
    action.do === 'note' ? action.note.reason : action.do,
  )

describe('the nodes that get traffic', () => {
  labTest(
    'are ready and not excluded',
    {
      scenario:
        'Two nodes are ready. The others are not ready, unknown, excluded by label, being deleted, or have no InternalIP.',
      rule: 'Only the InternalIPs of the two ready nodes are used, sorted.',
      source: 'cloud-provider controllers/service/controller.go: stableNodeSetPredicates',
    },
    () => {
      const excluded = { labels: { 'node.kubernetes.io/exclude-from-external-load-balancers': '' } }
      const all = [
        node('ready', 'True', { address: '10.0.0.9' }),
        node('also-ready', 'True', { address: '10.0.0.1' }),
        node('not-ready', 'False', { address: '10.0.0.2' }),
        node('unknown', 'Unknown', { address: '10.0.0.3' }),
        node('excluded', 'True', { address: '10.0.0.4', metadata: excluded }),
        node('leaving', 'True', { address: '10.0.0.5', metadata: { deletionTimestamp: ago(1) } }),
        node('nowhere', 'True'),
      ]
      expect(ingressAddresses(all)).toEqual(['10.0.0.1', '10.0.0.9'])
    },
  )
})

describe('a Service', () => {
  labTest(
    'of type LoadBalancer gets the addresses of the nodes',
    {
      scenario:
        'A Service has no addresses yet. Later one of the two nodes is no longer ready. In the last case, a node was replaced by one with another address.',
      rule: 'The ingress lists the addresses of the nodes that get traffic now, and no others.',
      source: 'cloud-provider controllers/service/controller.go: syncLoadBalancerIfNeeded',
    },
    () => {
      expect(written(balanced())).toEqual(both)
      expect(notes(balanced())).toEqual(['EnsuringLoadBalancer', 'update', 'EnsuredLoadBalancer'])
      expect(written(balanced({}, both), nodes.slice(1))).toEqual([both[0]])
      expect(notes(balanced({}, both), nodes.slice(1))).toEqual(['update'])
      const replaced = [nodes[1]!, node('n3', 'True', { address: '10.0.0.3' })]
      expect(written(balanced({}, both), replaced)).toEqual([both[0], { ip: '10.0.0.3', ipMode: 'VIP' }])
    },
  )

  labTest(
    'keeps the other fields of its status',
    {
      scenario: 'The status of a Service has a condition from another controller. Now the Service gets its addresses.',
      rule: 'Several controllers write into one status. An update must contain what the others have written.',
      source: 'cloud-provider controllers/service/controller.go: patchStatus',
    },
    () => {
      const conditions = [
        { type: 'example.com/Checked', status: 'True', reason: 'Ok', message: '', lastTransitionTime: ago(60) },
      ]
      const checked = service('web', { type: 'LoadBalancer' }, { status: { conditions } })
      const update = reconcileLoadBalancer({ service: checked, nodes }).actions.find((action) => action.do === 'update')
      expect(update).toMatchObject({ object: { status: { conditions, loadBalancer: { ingress: both } } } })
    },
  )

  labTest(
    'with the right addresses is left alone',
    {
      scenario: 'One Service has the right addresses. Another one has none, and there are no nodes.',
      rule: 'In a stable cluster, controllers write nothing.',
      source: 'kube-controller-manager 1.32: no writes after a restart if nothing changed',
    },
    () => {
      expect(notes(balanced({}, both))).toEqual([])
      expect(notes(balanced(), [])).toEqual([])
    },
  )

  labTest(
    'of another type loses its addresses',
    {
      scenario: 'The type of a Service changes from LoadBalancer to ClusterIP. Another Service never had addresses.',
      rule: 'Only Services of type LoadBalancer have addresses in their status.',
      source: 'cloud-provider controllers/service/controller.go: needsCleanup',
    },
    () => {
      expect(written(balanced({ type: 'ClusterIP' }, both))).toBe('none')
      expect(notes(balanced({ type: 'ClusterIP' }, both))).toEqual([
        'DeletingLoadBalancer',
        'update',
        'DeletedLoadBalancer',
      ])
      expect(notes(balanced({ type: 'ClusterIP' }))).toEqual([])
    },
  )

  labTest(
    'of another controller is left alone',
    {
      scenario: 'Two Services have a loadBalancerClass, one of them with an address. A third Service is being deleted.',
      rule: 'The loadBalancerClass names the controller that is responsible. Its addresses stay as they are. And a Service that is being deleted needs no addresses.',
      source: 'KEP-1959 (loadBalancerClass)',
    },
    () => {
      expect(notes(balanced({ loadBalancerClass: 'example.com/lb' }))).toEqual([])
      expect(notes(balanced({ loadBalancerClass: 'example.com/lb' }, [{ ip: '192.0.2.1' }]))).toEqual([])
      expect(notes(service('web', { type: 'LoadBalancer' }, { metadata: { deletionTimestamp: ago(1) } }))).toEqual([])
    },
  )
})
