/**
 * People copy the answers of the chapters, so these must also work in situations that the chapters do not show.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { isReady } from '#controllers/given/pods.ts'
import { fileInLastPart } from '#course/guides/reading-path.ts'
import { figuresIn } from '#course/switches/blocks.ts'
import { manifestWith } from '#course/switches/manifest.ts'
import { viewOf } from '#course/switches/view.ts'
import { resources } from '#kit/api/resources.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import { readManifest } from '#simulation/read-manifest.ts'
import { shopImage } from '../../kit/examples/shop/releases.ts'
import { livePods } from './pod-rows.ts'
import { STORIES } from './record.ts'
import { shopProgram } from './shop.ts'
import { Stage } from './stage.ts'

const ROLLOUT = 'kubectl rollout status deployment shop'
const COMMANDS = {
  release: `kubectl set image deployment shop shop=${shopImage(2)}; ${ROLLOUT}`,
  scaling: `kubectl scale deployment shop --replicas=8; ${ROLLOUT}`,
  drain: 'kubectl drain node-1',
}

function answerOf(id: string): string {
  const story = STORIES[id]!
  const chapter = readFileSync(join(repositoryRoot, fileInLastPart(id)), 'utf8').replaceAll('\r\n', '\n')
  const words = figuresIn(chapter).find((each) => each.startsWith('all '))!
  return manifestWith(story, viewOf({ ...story, runs: {} }, words).discussed[0]!)
}

function stageOf(id: string, seconds: number, edit = (manifest: string) => manifest): Stage {
  return new Stage({ ...STORIES[id]!, manifest: edit(answerOf(id)) }, { name: id, title: id, seconds }, {}, 1)
}

describe('outside its story', { timeout: 120_000 }, () => {
  it.each([
    { id: 'releases', change: 'release', replicas: 1, workers: 3 },
    { id: 'drains', change: 'release', replicas: 2, workers: 2 },
    { id: 'drains', change: 'scaling', replicas: 2, workers: 2 },
    { id: 'drains', change: 'drain', replicas: 4, workers: 2 },
    { id: 'drains', change: 'drain', replicas: 6, workers: 3 },
  ] as const)(
    'the answer of $id completes a $change without loss (pods: $replicas, workers: $workers)',
    async ({ id, change, replicas, workers }) => {
      const stage = stageOf(id, 120, (manifest) => manifest.replace(/replicas: \d+/, `replicas: ${replicas}`))
      const program = shopProgram(stage, 8)
      await stage.open({ images: { [shopImage(1)]: program, [shopImage(2)]: program } }, async () => {
        if (workers === 2)
          await stage.type('kubectl taint node node-3 node-role.kubernetes.io/control-plane:NoSchedule')
      })
      await stage.begin(50)
      stage.sendCustomers(1)

      expect(await stage.type(COMMANDS[change]), 'the command has ended').toBe(true)
      expect(await stage.finish()).toMatchObject({ bad: 0, closedSeconds: 0 })
    },
  )

  it.each(['probes', 'releases', 'autoscaling', 'drains'])(
    'the answer of %s lets no release use up the budget, however many replicas there are',
    (id) => {
      const deployment = readManifest(answerOf(id), id).find(({ kind }) => kind === 'Deployment')
      expect(deployment).toMatchObject({ spec: { strategy: { rollingUpdate: { maxUnavailable: 0 } } } })
    },
  )

  it('the answer of drains completes a drain while a release of five pods is stuck', async () => {
    const stage = stageOf('drains', 120, (manifest) => manifest.replace(/replicas: \d+/, 'replicas: 5'))
    await stage.open({ images: { [shopImage(1)]: shopProgram(stage, 8), [shopImage(2)]: () => {} } })
    await stage.begin(50)
    await stage.type(`kubectl set image deployment shop shop=${shopImage(2)}; sleep 10`)

    expect(await stage.type(COMMANDS.drain), 'the command has ended').toBe(true)
  })

  it.each([
    { id: 'probes', answerMs: 2_000, staysReady: true },
    { id: 'probes', answerMs: 4_000, staysReady: false },
    { id: 'autoscaling', answerMs: 2_000, staysReady: true },
  ])('the answer of $id restarts no busy pod that answers in $answerMs ms', async ({ id, answerMs, staysReady }) => {
    const stage = stageOf(id, 60)
    let starts = 0
    const program: PretendImage = ({ listen }) => {
      if (stage.now >= 0) starts++
      listen(8080, () => ({ status: 200, body: 'ok', ms: stage.now < 0 ? 1 : answerMs }))
    }
    await stage.open({ images: { [shopImage(1)]: program } })
    await stage.begin(15)
    await stage.finish()

    expect(starts).toBe(0)
    expect(livePods(stage.cluster).some(isReady)).toBe(staysReady)
  })

  it('the answer of jobs starts the next run after one that hangs', async () => {
    // A shorter deadline and schedule keep the test fast.
    const stage = stageOf('jobs', 60, (manifest) =>
      manifest.replace(/(activeDeadlineSeconds): \d+/, '$1: 20').replace('*/3', '*'),
    )
    await stage.open({ nodes: 1, images: { 'invoices:1': ({ onSigterm }) => onSigterm(() => {}) } })
    await stage.begin(70)
    await stage.finish()

    expect(stage.cluster.list(resources.jobs)).toMatchObject([{ status: { failed: 1 } }, { status: { active: 1 } }])
  })
})
