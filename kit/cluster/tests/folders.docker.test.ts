/** Containers, networks and ports belong to the folder that a cluster is kept in. No component runs here, so this is quick. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Dockerode from 'dockerode'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { describeWith } from '#testing/tools.ts'
import { type Cluster, createCluster } from '../boot/boot.ts'
import { clusterDirectory } from '../data/cluster-directory.ts'
import { CLUSTER_LABEL } from '../network/network.ts'
import { removeCluster } from '../network/remove-cluster.ts'
import { tearDown } from '../operations/teardown.ts'

const name = `two-${process.pid}`
const docker = new Dockerode()

/** Names of all containers whose cluster's name begins with ours. */
async function containers(filters: Record<string, string[]> = {}): Promise<string[]> {
  const all = await docker.listContainers({ all: true, filters: { ...filters, label: [CLUSTER_LABEL] } })
  return all
    .flatMap(({ Names }) => Names.map((one) => one.slice(1)))
    .filter((one) => one.startsWith(`bm-${name}`))
    .sort()
}

async function networks(): Promise<string[]> {
  return (await docker.listNetworks()).map(({ Name }) => Name).filter((one) => one.startsWith(`bm-${name}`))
}

/** Ends the boot before the components. The node containers may still be starting. */
async function startOnlyNodeContainers(cluster: Cluster): Promise<void> {
  const booting = cluster.start((phase) => {
    if (phase === 'components') throw new Error('far enough')
  })
  await expect(booting).rejects.toThrow('far enough')
}

describeWith(['docker'], 'two folders with a cluster of the same name', () => {
  let folders: [string, string]
  const clusterIn = (base: string): Cluster =>
    createCluster({ name, base, nodes: 1, etcdMembers: 1, runtime: 'docker', inProcess: true })
  beforeAll(() => {
    folders = [mkdtempSync(join(tmpdir(), 'first-')), mkdtempSync(join(tmpdir(), 'second-'))]
  })
  afterAll(() => {
    for (const folder of folders) rmSync(folder, { recursive: true })
  })

  it('have their own containers and networks, and each removes only its own', async () => {
    const [first, second] = folders.map(clusterIn) as [Cluster, Cluster]
    await startOnlyNodeContainers(first)
    await startOnlyNodeContainers(second)
    await expect.poll(() => containers({ status: ['running'] })).toHaveLength(2)
    const both = await containers()
    expect(both).toEqual([expect.stringMatching(/^bm-two-\d+-[0-9a-f]{4}-node-1$/), `bm-${name}-node-1`])

    expect(await tearDown(clusterDirectory(name, folders[1]))).toEqual({
      found: 'leftovers',
      hasEngine: true,
      sameNameElsewhere: clusterDirectory(name, folders[0]).root,
    })
    expect(await containers()).toEqual([`bm-${name}-node-1`])
    await first.stop()
    expect([...(await containers()), ...(await networks())]).toEqual([])
  })

  it.each(['network', 'node containers'])(
    'leave nothing behind if the start is interrupted at "%s"',
    async (moment) => {
      const cluster = clusterIn(folders[0])
      let stopped: Promise<void> | undefined
      const booting = cluster.start((_, detail) => {
        // Just after the work has begun.
        if (detail === moment) stopped = Promise.resolve().then(() => cluster.stop())
      })
      await expect(booting).rejects.toThrow('interrupted')
      await stopped
      expect([...(await containers()), ...(await networks())]).toEqual([])
    },
  )
})

describeWith(['docker'], 'the removal of a cluster', () => {
  it('also removes a container that is created in the meantime', async () => {
    const late = { Image: 'brain-and-muscle/pause:1', Labels: { [CLUSTER_LABEL]: name }, name: `bm-${name}-late` }
    await docker.createContainer({ ...late, name: `bm-${name}-early` })
    const slowEngine = new Proxy(docker, {
      get(target, property, receiver) {
        if (property !== 'listNetworks') return Reflect.get(target, property, receiver)
        // The containers have been listed and removed; now the engine completes one more.
        return async (...args: Parameters<Dockerode['listNetworks']>) => {
          if (!lateOne) lateOne = await docker.createContainer(late)
          return docker.listNetworks(...args)
        }
      },
    })
    let lateOne: Dockerode.Container | undefined
    expect(await removeCluster(slowEngine, name)).toBe(2)
    expect(await containers()).toEqual([])
  })
})
