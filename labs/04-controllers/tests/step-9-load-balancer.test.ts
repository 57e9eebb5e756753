/** Step 4.9: the addresses of a Service of type LoadBalancer. */
import { describe, expect } from 'vitest'
import * as loadBalancerModule from '#controllers/cloud/load-balancer.ts'
import type { Service, Stored } from '#kit/api/objects.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { ago, node, service } from './support/objects.ts'

const { ingressAddresses, reconcileLoadBalancer } = withFrozenInputs(loadBalancerModule)

const nodes = [node('n2', 'True', { address: '10.0.0.2' }), node('n1', 'True', { address: '10.0.0.1' })]
const both = ['10.0.0.1', '10.0.0.2'].map((ip) => ({ ip, ipMode: 'VIP' }))
const balanced = (more: Service['spec'] = {}, ingress?: object[]) =>
  service('web', { type: 'LoadBalancer', ...more }, ingress ? { status: { loadBalancer: { ingress } } } : {})
/** What the decision writes: the ingress list, or nothing. */
const written = (of: Stored<Service>, on = nodes) => {
  const update = reconcileLoadBalancer({ service: of, nodes: on }).actions.find((action) => action.do === 'update')
  return update && ((update.object as Service).status?.loadBalancer?.ingress ?? [])
}
const notes = (of: Stored<Service>, on = nodes) =>
  reconcileLoadBalancer({ service: of, nodes: on }).actions.map((action) =>
    action.do === 'note' ? action.note.reason : action.do,
  )

describe('the nodes that get traffic', () => {
  labTest(
    'are ready and not excluded',
    {
      scenario: 'Nodes differ in their conditions, labels and addresses.',
      rule: 'A node gets traffic if its condition Ready is True, it is not being deleted, and it does not have the label EXCLUDE_NODE, whatever the value.',
      source:
        'cloud-provider controllers/service/controller.go: stableNodeSetPredicates, which leaves readiness to a health check',
    },
    () => {
      const address = '10.0.0.1'
      const labelled = (value: string) => ({
        labels: { 'node.kubernetes.io/exclude-from-external-load-balancers': value },
      })
      const ready = node('n1', 'True', { address })
      const pressed = [
        { type: 'DiskPressure', status: 'True' },
        { type: 'Ready', status: 'False' },
      ]
      const refused = {
        'Ready is False': node('n1', 'False', { address }),
        'Ready is Unknown': node('n1', 'Unknown', { address }),
        'Ready is False, and DiskPressure is True': { ...ready, status: { ...ready.status, conditions: pressed } },
        'no conditions': { ...ready, status: { addresses: ready.status?.addresses } },
        'the label with the value ""': node('n1', 'True', { address, metadata: labelled('') }),
        'the label with the value "false"': node('n1', 'True', { address, metadata: labelled('false') }),
        'a deletionTimestamp': node('n1', 'True', { address, metadata: { deletionTimestamp: ago(1) } }),
        'ready, but without addresses': { ...ready, status: { conditions: ready.status?.conditions } },
      }
      for (const [what, one] of Object.entries(refused)) {
        noteInput(`one node: ${what}`)
        expect(ingressAddresses([one])).toEqual([])
      }
      noteRule('Of the addresses of a node, only the InternalIP is used.')
      const addresses = [
        { type: 'ExternalIP', address: '192.0.2.1' },
        { type: 'InternalIP', address },
      ]
      noteInput({ addresses })
      expect(ingressAddresses([{ ...ready, status: { ...ready.status, addresses } }])).toEqual([address])
      noteRule('The result has the address of each node that gets traffic, and the addresses are sorted.')
      noteInput('a is ready at 10.0.0.9, b is not ready, and c is ready at 10.0.0.1')
      const all = [
        node('a', 'True', { address: '10.0.0.9' }),
        node('b', 'False', { address: '10.0.0.5' }),
        node('c', 'True', { address }),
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
      noteInput('no addresses yet, and two nodes')
      expect(written(balanced())).toEqual(both)
      noteRule('Around the update with the first addresses, there are the notes ensuring and ensured.')
      noteInput('no addresses yet, and two nodes')
      expect(notes(balanced())).toEqual(['EnsuringLoadBalancer', 'update', 'EnsuredLoadBalancer'])
      noteRule('The ingress lists the addresses of the nodes that get traffic now, and no others.')
      noteInput('two addresses, and one node is left')
      expect(written(balanced({}, both), nodes.slice(1))).toEqual([both[0]])
      noteRule('If there were addresses before and there are some after, the update has no notes.')
      noteInput('two addresses, and one node is left')
      expect(notes(balanced({}, both), nodes.slice(1))).toEqual(['update'])
      noteRule('The ingress lists the addresses of the nodes that get traffic now, and no others.')
      noteInput('two addresses, and 10.0.0.3 has replaced 10.0.0.2')
      const replaced = [nodes[1]!, node('n3', 'True', { address: '10.0.0.3' })]
      expect(written(balanced({}, both), replaced)).toEqual([both[0], { ip: '10.0.0.3', ipMode: 'VIP' }])
      noteInput('the right two addresses, but without ipMode')
      expect(
        written(
          balanced(
            {},
            both.map(({ ip }) => ({ ip })),
          ),
        ),
      ).toEqual(both)
      noteRule('Around the update that removes the last addresses, there are the notes deleting and deleted.')
      noteInput('two addresses, and no node is left')
      expect(notes(balanced({}, both), [])).toEqual(['DeletingLoadBalancer', 'update', 'DeletedLoadBalancer'])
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
      noteRule('A status is written by an update of the subresource status, with the whole Service as its object.')
      expect(update).toMatchObject({
        resource: 'services',
        subresource: 'status',
        object: { metadata: checked.metadata },
      })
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
      noteInput('the right two addresses')
      expect(notes(balanced({}, both))).toEqual([])
      noteInput('no addresses, and no nodes')
      expect(notes(balanced(), [])).toEqual([])
      noteInput('the right two addresses, with their fields in another order')
      expect(
        notes(
          balanced(
            {},
            both.map(({ ip, ipMode }) => ({ ipMode, ip })),
          ),
        ),
      ).toEqual([])
    },
  )

  labTest(
    'of another type loses its addresses',
    {
      scenario: 'The type of a Service changes from LoadBalancer to ClusterIP. Another Service never had addresses.',
      rule: 'Only Services of type LoadBalancer have addresses.',
      source: 'cloud-provider controllers/service/controller.go: needsCleanup',
    },
    () => {
      noteInput('the type ClusterIP, and two addresses')
      expect(written(balanced({ type: 'ClusterIP' }, both))).toEqual([])
      noteRule('Around the update that removes the last addresses, there are the notes deleting and deleted.')
      noteInput('the type ClusterIP, and two addresses')
      expect(notes(balanced({ type: 'ClusterIP' }, both))).toEqual([
        'DeletingLoadBalancer',
        'update',
        'DeletedLoadBalancer',
      ])
      noteRule('A Service of another type without addresses needs no write.')
      noteInput('the type ClusterIP, and no addresses')
      expect(notes(balanced({ type: 'ClusterIP' }))).toEqual([])
      noteInput('the type NodePort, and no addresses')
      expect(notes(balanced({ type: 'NodePort' }))).toEqual([])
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
      noteInput('a loadBalancerClass, and no addresses')
      expect(notes(balanced({ loadBalancerClass: 'example.com/lb' }))).toEqual([])
      noteInput('a loadBalancerClass, and the address 192.0.2.1')
      expect(notes(balanced({ loadBalancerClass: 'example.com/lb' }, [{ ip: '192.0.2.1' }]))).toEqual([])
      noteRule('A Service that is being deleted is left alone.')
      noteInput('a deletionTimestamp, and no addresses')
      expect(notes(service('web', { type: 'LoadBalancer' }, { metadata: { deletionTimestamp: ago(1) } }))).toEqual([])
      const more = { metadata: { deletionTimestamp: ago(1) }, status: { loadBalancer: { ingress: both } } }
      noteInput('a deletionTimestamp, and two addresses')
      expect(notes(service('web', { type: 'LoadBalancer' }, more))).toEqual([])
    },
  )
})
