/** A beginner's mistakes, typed into the shop's terminal. */
import { beforeAll, expect, it } from 'vitest'
import { APPLY } from './exercise.ts'
import { open } from './exercises/scheduler.ts'
import { manifest } from './manifest.ts'
import { openShop } from './play-steps.ts'
import type { Shop } from './shop.ts'

const RIGHT = manifest({ requests: { memory: '64Mi' }, hasProbe: true })
let shop: Shop
beforeAll(async () => {
  shop = await openShop({ exercise: open, files: [] })
})

async function outputOf(command: string, text: string): Promise<string> {
  const output: string[] = []
  shop.manifest = text
  await shop.runToEnd(command, (part) => output.push(part), 10_000)
  return output.join('')
}

it.each([
  ['replicas: 3', 'replicas:3', 'Line 6 needs a space after its colon'],
  ['  replicas', '\treplicas', 'Line 6 is indented with a tab'],
  ['  replicas', '   replicas', 'indentation says what belongs to what'],
  ['            tcpSocket', '          tcpSocket', 'tcpSocket is misspelled, or stands under the wrong line'],
  ['64Mi', '64MB', '64Mi or 1Gi for memory'],
])('gives a hint if %j is written as %j', async (right, wrong, hint) => {
  expect(await outputOf(APPLY, RIGHT.replace(right, wrong))).toContain(hint)
})

it('gives a hint if the kind is left out, and none after a command that works', async () => {
  expect(await outputOf('kubectl rollout undo shop', RIGHT)).toContain('or deployment shop')
  expect(await outputOf(APPLY, RIGHT)).not.toContain('Hint')
})
