/** People copy the answers of the chapters, so these must also work with other numbers of pods and nodes. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { fileInLastPart } from '#course/guides/reading-path.ts'
import { figuresIn } from '#course/switches/blocks.ts'
import { manifestWith } from '#course/switches/manifest.ts'
import { viewOf } from '#course/switches/view.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { shopImage } from '../../examples/shop/releases.ts'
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
      const manifest = answerOf(id).replace(/replicas: \d+/, `replicas: ${replicas}`)
      const stage = new Stage({ ...STORIES[id]!, manifest }, { name: change, title: change, seconds: 120 }, {}, 1)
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
})
