/** A small component that throws or returns ends its simulated process. */
import { expect, it } from 'vitest'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { createCluster } from '../cluster.ts'
import { kubeletProgram } from './programs.ts'

const SMALL = { small: true, etcd: 'quick', nodes: 1 } as const

async function throwsLater({ clock, signal }: Context): Promise<void> {
  await pause(clock, 500, signal)
  throw new TypeError('spec is undefined')
}

function throwsInTimer({ clock }: Context): Promise<void> {
  clock.setTimer(500, function faultyTimer() {
    throw new TypeError('spec is undefined')
  })
  return new Promise(() => {})
}

it.each([
  ['throws', throwsLater, /has ended: spec is undefined.*at throwsLater/s],
  ['throws in a timer', throwsInTimer, /has ended: spec is undefined.*at faultyTimer/s],
  ['returns', async () => {}, /has ended: its function has returned/],
])('a kubelet that %s is started again, and its log says why', async (_, kubelet, why) => {
  const cluster = await createCluster({ ...SMALL, components: { kubelet: kubeletProgram(kubelet) } })
  await cluster.run(4_000)
  expect(cluster.logOf('kubelet-node-1').join('\n')).toMatch(why)
  const restarted = cluster.components.filter(({ restarts }) => restarts > 0)
  expect(restarted.map(({ name }) => name)).toEqual(['kubelet-node-1'])
})

it('the option `components` takes a small component as it is', async () => {
  const cluster = await createCluster({ ...SMALL, components: { added: throwsLater } })
  await cluster.run(1_000)
  expect(cluster.logOf('added').join('\n')).toContain('has ended: spec is undefined')
})
