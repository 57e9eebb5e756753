import { expect, it } from 'vitest'
import { readUpFlags } from './cluster-options.ts'

it.each([
  ['--watch', 'name your labs'],
  ['--watch --mine 3 --detach', 'needs this terminal'],
  ['--watch --mine 3 --in-process', 'restarting single processes'],
  ['--cloud --runtime fake', 'needs real nodes'],
  ['--cloud --small', 'no node ports'],
  ['--cloud --small 3', 'needs the full components'],
  ['--cloud --without kube-scheduler,cloud-controller-manager', 'creates the load balancers'],
  ['--runtime containerd --small', 'talks only to Docker'],
  ['--runtime cri-o --small 3,5', 'talks only to Docker'],
  ['--runtime containerd --in-process', 'a process of its own'],
  ['--runtime cri-o --ip-family dual', 'only IPv4'],
])('npm start -- %s is refused with the reason', (flags, reason) => {
  expect(() => readUpFlags(flags.split(' '))).toThrow(reason)
})
