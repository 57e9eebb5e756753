/**
 * A cluster with real pods leaves nothing behind: not when its window is closed, and not in its data.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { execFileSync } from 'node:child_process'
import { chownSync, existsSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import Dockerode from 'dockerode'
import { afterAll, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { describeWith } from '#testing/tools.ts'
import { createKitFolder } from '#tests/testing/kit-folder.ts'
import { clusterDirectory } from '../data/cluster-directory.ts'
import { deleteFolderOfPods } from '../images/delete-data.ts'
import { DEMO_IMAGE } from '../images/recipes.ts'
import { CLUSTER_LABEL } from '../network/network.ts'

const NOBODY = 65_534
const name = `stop-${process.pid}`

/** Root may delete everything. So it becomes an ordinary user of Docker's group for a while, who owns this folder. */
async function asOrdinaryUser(home: string, act: () => Promise<void>): Promise<void> {
  if (process.geteuid!() !== 0) return act()
  const { gid } = statSync(process.env.DOCKER_HOST?.replace('unix://', '') ?? '/var/run/docker.sock')
  chownSync(home, NOBODY, gid)
  process.setegid!(gid)
  process.seteuid!(NOBODY)
  try {
    await act()
  } finally {
    process.seteuid!(0)
    process.setegid!(process.getgid!())
  }
}

describeWith(['docker'], 'a cluster whose pod has written as root', () => {
  const folder = createKitFolder()
  const directory = clusterDirectory(name, folder.path)
  const written = join(folder.path, 'written')
  const containers = () =>
    new Dockerode().listContainers({ all: true, filters: { label: [`${CLUSTER_LABEL}=${name}`] } })
  const processes = () =>
    execFileSync('ps', ['-eo', 'args'], { encoding: 'utf8' })
      .split('\n')
      .filter((line) => line.includes(directory.root))
  afterAll(async () => {
    await folder.run(['cluster', 'down', '--delete-data', '--name', name]).exitCode
    folder.remove()
  })

  it('stops whole when its window is closed, and an ordinary user can delete the files', async () => {
    const terminal = folder.runInTerminal(['up', '--name', name, '--nodes', '1', '--etcd-members', '1'])
    await terminal.says(/export KUBECONFIG/)
    const client = createApiClient(loadKubeconfig(directory.kubeconfig))
    const command = ['sh', '-c', 'mkdir /data/tables && echo 1 > /data/tables/one && sleep 9999']
    const writer: Pod = {
      metadata: { name: 'writer', namespace: 'default' },
      spec: {
        volumes: [{ name: 'data', hostPath: { path: written, type: 'DirectoryOrCreate' } }],
        containers: [{ name: 'c', image: DEMO_IMAGE, command, volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
      },
    }
    // The pod is refused until its service account exists.
    await expect.poll(() => client.create(resources.pods, writer)).toBeDefined()
    client.close()
    await expect.poll(() => existsSync(join(written, 'tables', 'one'))).toBe(true)
    expect(await containers()).not.toEqual([])
    expect(processes()).not.toEqual([])

    terminal.process.kill('SIGKILL')
    await expect.poll(() => existsSync(directory.stateFile)).toBe(false)
    expect(await containers()).toEqual([])
    expect(processes()).toEqual([])

    await asOrdinaryUser(folder.path, async () => {
      expect(() => rmSync(join(written, 'tables', 'one'))).toThrow('EACCES')
      await deleteFolderOfPods(written)
    })
    expect(existsSync(written)).toBe(false)
  })
})
