import { expect, it } from 'vitest'
import { createPodAddresses } from '#kubelet/given/sync/pod-addresses.ts'

it('after a reboot, a pod gets its old address only if no other pod has taken it', () => {
  const addresses = createPodAddresses('10.244.1.0/24')
  const taken = addresses.of('new')
  expect(addresses.of('old', taken)).not.toBe(taken)
  expect(addresses.of('other', '10.244.1.9')).toBe('10.244.1.9')
})
