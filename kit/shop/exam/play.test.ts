/**
 * Each rule of the examination finds a mistake, and our components keep them all.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { restoreWholeRaft } from '#etcd/given/small/restore-whole-raft.ts'
import type { ApiObject, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createControlLoop } from '#kit/client/control-loop.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { SMALL_CODE, type SmallCode } from '#simulation/small/programs.ts'
import { OUR_SHOP_MANIFEST } from '../../examples/shop/releases.ts'
import { playExam } from './play.ts'

const manifest = readFileSync(join(repositoryRoot, OUR_SHOP_MANIFEST), 'utf8')
const WITHOUT_FAULTS = { seed: 1, only: [] }

it('passes our components on the Raft of step 1.15, through a power failure of etcd', async () => {
  const started: string[] = []
  const restoreRaft: typeof restoreWholeRaft = (id, ...rest) => {
    started.push(id)
    return restoreWholeRaft(id, ...rest)
  }
  const { violation, story } = await playExam({ seed: 1 }, { manifest, restoreRaft })
  expect(violation).toBeUndefined()
  expect(story.map(({ text }) => text)).toContain('all members of etcd are down')
  expect(started.length).toBeGreaterThan(3)
})

it('finds a node that is overfull, and shows its bindings', async () => {
  const runScheduler: SmallCode['runScheduler'] = async (context) => {
    const loop = createControlLoop(context)
    const pods = await loop.cache<Pod>(resources.pods)
    const target = { kind: 'Node', name: 'node-1' }
    await loop.run(async () => {
      for (const { metadata } of pods().filter(({ spec }) => !spec?.nodeName)) {
        const path = `/api/v1/namespaces/default/pods/${metadata.name}/binding`
        await loop.attempt('binding', () =>
          context.client.raw('POST', path, { metadata: { name: metadata.name }, target }),
        )
      }
    })
  }
  const options = { manifest: manifest.replace('replicas: 3', 'replicas: 4'), smallCode: { runScheduler } }
  const { violation } = await playExam(WITHOUT_FAULTS, options)
  expect(violation?.rule).toBe('No node is overfull')
  expect(violation?.timeline.filter((line) => /kube-scheduler updated Pod .* → node-1/.test(line))).toHaveLength(4)
})

it('finds a confirmed write that is lost', async () => {
  const withoutNotes = (object: ApiObject): ApiObject => {
    const kept = Object.entries(object.metadata?.annotations ?? {}).filter(([name]) => !name.startsWith('note-'))
    return kept.length === 0
      ? object
      : { ...object, metadata: { ...object.metadata, annotations: Object.fromEntries(kept) } }
  }
  const startApiServer: SmallCode['startApiServer'] = (server) => {
    const api = SMALL_CODE.startApiServer(server)
    return { ...api, patch: (ref, change) => api.patch(ref, (old) => withoutNotes(change(old))) }
  }
  const { violation } = await playExam({ seed: 1 }, { manifest, smallCode: { startApiServer } })
  expect(violation).toMatchObject({ rule: 'No confirmed write is lost', message: expect.stringContaining('note-') })
})

it('finds a sandbox that is left over', async () => {
  const runKubelet: SmallCode['runKubelet'] = (context, machine) => {
    const removed = new Set<string>()
    const { runtime } = machine
    const listSandboxes = async (uid?: string) =>
      (await runtime.listSandboxes(uid)).filter(({ id }) => !removed.has(id))
    const removeSandbox = async (id: string) => void removed.add(id)
    return SMALL_CODE.runKubelet(context, { ...machine, runtime: { ...runtime, listSandboxes, removeSandbox } })
  }
  const { violation } = await playExam({ seed: 1 }, { manifest, smallCode: { runKubelet } })
  expect(violation?.message).toContain('has ended, but keeps its sandbox')
})

it('finds a shop that does not serve, and tells what the code has thrown', async () => {
  const runProxy = () => Promise.reject(new Error('no rules today'))
  const { violation } = await playExam(WITHOUT_FAULTS, { manifest, smallCode: { runProxy } })
  expect(violation?.rule).toBe('The shop serves its customers again in time')
  expect(violation?.errors).toEqual([expect.stringMatching(/in kube-proxy-node-1: Error: no rules today/)])
})
