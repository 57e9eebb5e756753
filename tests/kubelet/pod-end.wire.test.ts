/** Pods that the kubelet terminates, with the reasons and messages of upstream's kubelet. */
import { randomBytes } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { volumeDir } from '#kubelet/given/volumes/volumes.ts'
import { isRunning, mainState } from '../../labs/05-kubelet/tests/fixtures.ts'
import { type Rig, startRig } from '../../labs/05-kubelet/tests/kubelet-rig.ts'

const isFailed = ({ status }: Pod) => status?.phase === 'Failed'

describe('The kubelet ends a pod', () => {
  let rootDir: string
  let rig: Rig
  beforeAll(async () => {
    rootDir = mkdtempSync(join(tmpdir(), 'pod-end-'))
    rig = await startRig({ rootDir })
  })
  afterAll(async () => {
    await rig.stop()
    rmSync(rootDir, { recursive: true, force: true, maxRetries: 10 })
  })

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
    const volumes = [{ name: 'cache', emptyDir: { sizeLimit: '64Ki' } }]
    const { uid } = (await rig.create('full', 'sleep 1000', { volumes })).metadata
    await rig.until('full', isRunning)
    // The bytes are random, because some file systems compress files.
    writeFileSync(join(volumeDir(rootDir, uid, 'cache'), 'data'), randomBytes(256 * 1024))
    const { status } = await rig.until('full', isFailed)
    expect(status?.reason).toBe('Evicted')
    const attempts = await rig.runtime.listContainers({ podUid: uid })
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
