/** Eviction on a node with too little memory, and graceful node shutdown. */
import { afterEach, expect, it } from 'vitest'
import type { Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { parseThresholds } from '#kubelet/given/eviction/thresholds.ts'
import { isRunning } from '../../labs/05-kubelet/tests/fixtures.ts'
import { type Rig, startRig } from '../../labs/05-kubelet/tests/kubelet-rig.ts'

const MEBIBYTE = 1024 * 1024
const hasEnded = ({ status }: Pod) => status?.phase === 'Failed'

/** Jobs do not count such pods as failures. */
const disruptionOf = (status: Pod['status']) =>
  status?.conditions?.filter(({ type }) => type === 'DisruptionTarget').map(({ reason }) => reason)

let rig: Rig
afterEach(() => rig.stop())

it('evicts one pod at a time, and reports the pressure', async () => {
  const plenty = { availableBytes: 900 * MEBIBYTE, capacityBytes: 1000 * MEBIBYTE }
  let memory = plenty
  const looks: (() => void)[] = []
  const evictionSignals = async () => {
    // The shortage begins when both pods run, and ends with the first eviction.
    await new Promise<void>((look) => looks.push(look))
    return { 'memory.available': memory, 'nodefs.available': plenty }
  }
  rig = await startRig({ evictionHard: parseThresholds('memory.available<10%'), evictionSignals })
  await rig.create('web', 'sleep 1000', { priority: 100 })
  await rig.create('batch', 'sleep 1000', { terminationGracePeriodSeconds: 600 })
  await Promise.all([rig.until('web', isRunning), rig.until('batch', isRunning)])

  memory = { ...plenty, availableBytes: 50 * MEBIBYTE }
  for (const look of looks) look()
  const { status } = await rig.until('batch', hasEnded)
  expect(status).toMatchObject({
    reason: 'Evicted',
    message: expect.stringContaining(
      'The node was low on resource: memory. Threshold quantity: 10%, available: 50Mi. ',
    ),
  })
  expect(disruptionOf(status)).toEqual(['TerminationByKubelet'])
  const node = await rig.api.until<Node>(resources.nodes, 'node-1', (one) =>
    Boolean(one.status?.conditions?.some(({ type, status }) => type === 'MemoryPressure' && status === 'True')),
  )
  const pressing = node.status?.conditions?.filter(({ type, status }) => type !== 'Ready' && status === 'True')
  expect(pressing?.map(({ reason }) => reason)).toEqual(['KubeletHasInsufficientMemory'])
  expect((await rig.until('web', () => true)).status?.phase).toBe('Running')
})

it('keeps extended resources that others add to its capacity, and lets pods request them', async () => {
  rig = await startRig()
  const client = rig.api.client()
  const node = await rig.api.until<Node>(resources.nodes, 'node-1', ({ status }) => status?.capacity !== undefined)
  const capacity = { ...node.status?.capacity, 'example.com/dongle': '4' }
  await client.update(resources.nodes, { ...node, status: { ...node.status, capacity } }, 'status')
  client.close()
  // The next heartbeat comes at once.
  await rig.stopKubelet()
  await rig.startKubelet()
  const { status } = await rig.api.until<Node>(resources.nodes, 'node-1', (one) =>
    Boolean(one.status?.allocatable?.['example.com/dongle']),
  )
  const amounts = [status?.capacity, status?.allocatable].map((all) => [all?.['example.com/dongle'], all?.pods])
  expect(amounts).toEqual([
    ['4', '110'],
    ['4', '110'],
  ])
})

it('ends all pods before it goes, if it is asked to', async () => {
  rig = await startRig({ shutdownGrace: { totalSeconds: 2, criticalSeconds: 1 } })
  await rig.create('web', 'trap "exit 0" TERM; sleep 1000', { terminationGracePeriodSeconds: 600 })
  await rig.create('network', 'trap "exit 0" TERM; sleep 1000', { priority: 2_000_001_000 })
  await Promise.all([rig.until('web', isRunning), rig.until('network', isRunning)])
  await rig.stopKubelet()
  for (const name of ['web', 'network']) {
    const { status } = await rig.until(name, hasEnded)
    expect(status).toMatchObject({
      reason: 'Terminated',
      message: 'Pod was terminated in response to imminent node shutdown.',
    })
    expect(disruptionOf(status)).toEqual(['TerminationByKubelet'])
  }
  const stops = rig.runtime.calls.filter((call) => call.startsWith('stopPodSandbox'))
  expect(stops).toHaveLength(2)
})

it('eviction thresholds are parsed, and an invalid list is refused', () => {
  expect(parseThresholds('')).toEqual({})
  expect(parseThresholds('memory.available<100Mi,nodefs.available<5%')).toEqual({
    'memory.available': '100Mi',
    'nodefs.available': '5%',
  })
  expect(() => parseThresholds('cpu.available<1')).toThrow('the eviction signals are memory.available and')
  expect(() => parseThresholds('memory.available<lots')).toThrow('a threshold must be a quantity')
})
