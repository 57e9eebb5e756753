/**
 * A member on a full file system: a small tmpfs, which only root can mount.
 */
import { spawnSync } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect } from 'vitest'
import { type EtcdProcesses, startEtcdProcesses } from '#cluster/processes/etcd-processes.ts'
import { createEtcdClient, type EtcdClient } from '#kit/etcd-api/client.ts'
import { eventually } from '#testing/eventually.ts'
import { labTest } from '#testing/lab-test.ts'
import { skipWithout } from '#testing/tools.ts'

const mayMount = process.platform === 'linux' && process.getuid?.() === 0 && canMount()

/** Root in a container may still not be allowed to. */
function canMount(): boolean {
  const probe = spawnSync('sh', ['-c', 'd=$(mktemp -d) && mount -t tmpfs -o size=1m tmpfs $d && umount $d && rmdir $d'])
  return probe.status === 0
}

describe('a file system of 12 MiB', skipWithout(mayMount ? [] : ['root on Linux, with the right to mount']), () => {
  let directory: string
  let members: EtcdProcesses
  let client: EtcdClient

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'full-disk-'))
    spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=12m', 'tmpfs', directory])
    members = await startEtcdProcesses({ members: 1, flags: ['--data-dir', join(directory, 'a')] })
    client = createEtcdClient({ endpoints: members.endpoints })
    await eventually(() => client.put({ key: 'first' }))
  })
  afterAll(async () => {
    client?.close()
    await members?.stop()
    if (!directory) return
    spawnSync('umount', [directory])
    await rm(directory, { recursive: true, force: true })
  })

  labTest(
    'is filled by one member, which then refuses writes, loses nothing, and accepts writes again when there is space',
    {
      scenario:
        'Values of 100 KiB are put until the member refuses. It is killed with -9 on the full disk, and started again. Then the disk gets larger.',
      rule: 'A full disk raises an alarm and refuses writes. The member loses nothing, and disarms the alarm itself.',
      source: 'etcd, "Space quota"',
      timeoutMs: 90_000,
    },
    async () => {
      const value = Buffer.alloc(100 * 1024, 'x')
      let acknowledged = 0
      let refusal = ''
      while (refusal === '' && acknowledged < 200) {
        await client.put({ key: `k${acknowledged}`, value }).then(
          () => acknowledged++,
          (error) => {
            refusal = error.message
          },
        )
      }
      expect(refusal).toBe('etcdserver: mvcc: database space exceeded')
      expect(acknowledged).toBeGreaterThan(50)
      const all = { key: 'k', rangeEnd: 'l', countOnly: true }
      expect((await client.range(all)).count).toBe(acknowledged)
      expect((await client.alarm({ action: 'GET' })).alarms.map(({ alarm }) => alarm)).toEqual(['NOSPACE'])

      await members.kill('a')
      members.start('a')
      const { count } = await eventually(() => client.range(all))
      expect(count, 'after kill -9').toBe(acknowledged)
      await expect(client.put({ key: 'more', value })).rejects.toThrow('database space exceeded')
      await client.deleteRange({ key: 'k0' })
      expect((await client.range(all)).count, 'deleting goes on').toBe(acknowledged - 1)
      expect(members.output('a')).toContain('the alarm NOSPACE is raised')

      spawnSync('mount', ['-o', 'remount,size=40m', directory])
      await eventually(() => client.put({ key: 'more', value }))
      await eventually(() => expect(members.output('a')).toContain('the alarm NOSPACE is disarmed'))
    },
  )
})
