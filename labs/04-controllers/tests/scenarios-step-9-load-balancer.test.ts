/** Step 4.9: the cloud controller manager. */
import { expect } from 'vitest'
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { labTest } from '#testing/lab-test.ts'
import { onStage } from './support/stage.ts'

const web = { namespace: 'default', name: 'web' }
const ips = ({ status }: Service) => (status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip)

labTest(
  'a Service has the addresses of the nodes while its type is LoadBalancer',
  {
    scenario: 'There are two nodes and a Service of type LoadBalancer. Then its type changes to ClusterIP.',
    rule: 'The addresses in the status always match the type and the nodes.',
    source: 'cloud-provider controllers/service/controller.go',
  },
  () =>
    onStage(async ({ server, client, manageCloud, addNode }) => {
      await manageCloud()
      await client.create(resources.services, { metadata: web, spec: { type: 'LoadBalancer', ports: [{ port: 80 }] } })
      await addNode('node-1', '10.0.0.1')
      await server.until<Service>(resources.services, 'default/web', (found) => ips(found).join() === '10.0.0.1')
      await addNode('node-2', '10.0.0.2')
      const served = await server.until<Service>(resources.services, 'default/web', (found) => ips(found).length === 2)
      expect(ips(served)).toEqual(['10.0.0.1', '10.0.0.2'])
      await client.patch(resources.services, web, 'application/merge-patch+json', { spec: { type: 'ClusterIP' } })
      await server.until<Service>(resources.services, 'default/web', (found) => ips(found).length === 0)
    }),
)
