/** Pods that the kubelet terminates, with the reasons and messages of upstream's kubelet. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isRunning, mainState } from '../../labs/05-kubelet/tests/fixtures.ts'
import { type Rig, startRig } from '../../labs/05-kubelet/tests/kubelet-rig.ts'

const isFailed = ({ status }: Pod) => status?.phase === 'Failed'

describe('The kubelet ends a pod', () => {
  let rig: Rig
  beforeAll(async () => {
    rig = await startRig()
  })
  afterAll(() => rig.stop())

  it('whose deadline has passed, also if it was set later', async () => {
    await rig.create('late', 'sleep 1000')
    await rig.until('late', isRunning)
    const client = rig.api.client()
    const patch = { spec: { activeDeadlineSeconds: 1 } }
    await client.patch(resources.pods, { namespace: 'default', name: 'late' }, 'application/merge-patch+json', patch)
    client.close()
    const { status, ...pod } = await rig.until('late', isFailed)
    expect([status?.reason, status?.message]).toEqual([
      'DeadlineExceeded',
      'Pod was active on the node longer than the specified deadline',
    ])
    expect(mainState({ ...pod, status })?.terminated?.exitCode).toBe(137)
  })

  it('that fills an empty directory beyond its limit, and does not start it again', async () => {
    const volumes = [{ name: 'cache', emptyDir: { sizeLimit: '1' } }]
    await rig.create('full', 'sleep 1000', { volumes })
    const { metadata, status } = await rig.until('full', isFailed)
    expect(status?.reason).toBe('Evicted')
    const attempts = await rig.runtime.listContainers({ podUid: metadata?.uid ?? '' })
    expect(attempts.map(({ metadata }) => metadata.attempt)).toEqual([0])
  })

  it('that wants to change a kernel parameter of the whole node', async () => {
    const sysctls = [{ name: 'net.core.somaxconn', value: '100' }]
    await rig.create('tuned', 'sleep 1000', { securityContext: { sysctls } })
    const { status } = await rig.until('tuned', isFailed)
    expect([status?.reason, status?.message]).toEqual([
      'SysctlForbidden',
      'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted',
    ])
    expect(rig.runtime.calls.filter((call) => call.includes('tuned'))).toEqual([])
  })
})
