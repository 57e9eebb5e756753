/** A small component that throws, or that returns and leaves nothing running, ends its simulated process. */
import { expect, it } from 'vitest'
import { resources } from '#kit/api/resources.ts'
import { createControlLoop } from '#kit/client/control-loop.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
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

async function returnsWithCache(context: Context): Promise<void> {
  await createControlLoop(context).cache(resources.pods)
}

async function returnsWithShortWork({ clock, signal }: Context): Promise<void> {
  void pause(clock, 1_500, signal)
}

async function leavesLoop(context: Context): Promise<void> {
  void createControlLoop(context).run(async () => {})
}

async function leavesWatch({ client, clock, log }: Context): Promise<void> {
  startListWatch({ client, clock, resource: resources.pods, handlers: { added: () => log.info('a new pod') } })
}

it.each([
  ['throws', throwsLater, /has ended: spec is undefined.*at throwsLater/s],
  ['throws in a timer', throwsInTimer, /has ended: spec is undefined.*at faultyTimer/s],
  ['returns', async () => {}, /has ended: its function has returned/],
  ['returns, and leaves only a cache', returnsWithCache, /has ended: its function has returned/],
  ['returns, and leaves work that ends', returnsWithShortWork, /has ended: its function has returned/],
])('a kubelet that %s is started again, and its log says why', async (_, kubelet, why) => {
  const cluster = await createCluster({ ...SMALL, components: { kubelet: kubeletProgram(kubelet) } })
  await cluster.run(8_000)
  expect(cluster.logOf('kubelet-node-1').join('\n')).toMatch(why)
  const restarted = cluster.components.filter(({ restarts }) => restarts > 0)
  expect(restarted.map(({ name }) => name)).toEqual(['kubelet-node-1'])
})

it.each([
  ['a loop', leavesLoop],
  ['a watch', leavesWatch],
])('a kubelet that returns and leaves %s goes on, and its log says so', async (_, kubelet) => {
  const cluster = await createCluster({ ...SMALL, components: { kubelet: kubeletProgram(kubelet) } })
  await cluster.run(30_000)
  expect(cluster.logOf('kubelet-node-1').join('\n')).toContain('has returned, but its timers or watches still run')
  expect(cluster.components.filter(({ restarts }) => restarts > 0)).toEqual([])
})

it('the option `components` takes a small component as it is', async () => {
  const cluster = await createCluster({ ...SMALL, components: { added: throwsLater } })
  await cluster.run(1_000)
  expect(cluster.logOf('added').join('\n')).toContain('has ended: spec is undefined')
})
