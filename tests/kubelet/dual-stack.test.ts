/** The second addresses of a dual-stack node and its pods. */
import { expect, it } from 'vitest'
import { podField } from '#kubelet/given/containers/environment.ts'
import { allAddressesOf, withSecondNetwork } from '#kubelet/given/node/dual-stack.ts'
import { hostsFile } from '#kubelet/given/volumes/network-files.ts'

const first = { nodeIp: '10.244.0.11', podCidr: '10.244.1.0/24' }
const second = { nodeIp: 'fd00:10:244::11', podCidr: 'fd00:10:244:1::/64' }
const allAddresses = allAddressesOf(first, second)

it('a pod has the same place in both ranges', () => {
  expect(allAddresses('10.244.1.5')).toEqual(['10.244.1.5', 'fd00:10:244:1::5'])
  expect(allAddresses('10.244.0.11')).toEqual(['10.244.0.11', 'fd00:10:244::11'])
  expect(allAddressesOf(first, undefined)('10.244.1.5')).toEqual(['10.244.1.5'])
})

it('the Node object has both ranges and both addresses', () => {
  const addresses = [
    { type: 'InternalIP', address: first.nodeIp },
    { type: 'Hostname', address: 'node-1' },
  ]
  const node = { spec: { podCIDR: first.podCidr, podCIDRs: [first.podCidr] }, status: { addresses } }
  const { spec, status } = withSecondNetwork(node, second)
  expect(spec).toEqual({ podCIDR: first.podCidr, podCIDRs: [first.podCidr, second.podCidr] })
  expect(status?.addresses?.map(({ address }) => address)).toEqual([first.nodeIp, second.nodeIp, 'node-1'])
})

it('containers learn both addresses', () => {
  const metadata = { name: 'web', namespace: 'default', uid: 'u', resourceVersion: '1', creationTimestamp: '' }
  const pod = { metadata, spec: { containers: [] } }
  const facts = { podIp: '10.244.1.5', hostIp: first.nodeIp, nodeName: 'node-1', allAddresses }
  expect(podField(pod, 'status.podIP', facts)).toBe('10.244.1.5')
  expect(podField(pod, 'status.podIPs', facts)).toBe('10.244.1.5,fd00:10:244:1::5')
  expect(podField(pod, 'status.hostIPs', facts)).toBe('10.244.0.11,fd00:10:244::11')
  expect(hostsFile(pod, facts)).toContain('\n10.244.1.5\tweb\nfd00:10:244:1::5\tweb\n')
})
