/** A beginner's mistakes, typed into the shop's terminal. */
import { beforeAll, expect, it } from 'vitest'
import { readManifest } from '#simulation/read-manifest.ts'
import { COMMON_SENTENCES, FIELD_SENTENCES, KIND_SENTENCES } from '#simulation/terminal/kubectl/field-sentences.ts'
import { APPLY } from './exercise.ts'
import { open } from './exercises/scheduler.ts'
import { manifest } from './manifest.ts'
import { openShop } from './play-actions.ts'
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
  ['replicas', 'replica', 'Hint: Did you mean replicas?\n'],
  ['---\n', '', 'Line 25 has a second kind'],
  ['  name', '\u00a0\u00a0name', 'Line 4 has a no-break space (U+00A0) in column 1'],
  ['kind: D', 'kind:\u00a0D', 'Line 2 has a no-break space (U+00A0) in column 6'],
  ['shop:1', 'shop:1\u200b', 'Line 17 has a zero-width space (U+200B)'],
  ['brain-and-muscle/shop:1', '“brain-and-muscle/shop:1”', 'Line 17 has curly quotes'],
  ['apiVersion', '```yaml\napiVersion', 'Remove all lines with ```'],
  [/^/gm, '    ', 'Line 24 has spaces before ---'],
  ['kind: Service', 'k\0i\0n\0d\0', "line 26: null byte is not allowed\nHint: Line 26 is UTF-16, which PowerShell's"],
  ['replicas: 3', 'replicas: 99999999999', 'cannot unmarshal number 99999999999 into Go struct field DeploymentSpec'],
  ['apps/v1', 'v1', 'A Deployment has the apiVersion apps/v1'],
  ['- port: 80', '  port: 80', 'This field is a list'],
  ['app: shop', 'app: 1', 'Put it in quotes'],
  ['requests', 'limits', 'limits are not enforced in the small cluster. They only count as requests'],
  ['  replicas', '  strategy: { type: Recreate }\n  replicas', 'spec.strategy.type Recreate has no effect'],
])('gives a hint if %j is written as %j', async (right, wrong, hint) => {
  expect(await outputOf(APPLY, RIGHT.replace(right, wrong))).toContain(hint)
})

it('gives a hint if the kind is left out, and none after a command that works', async () => {
  expect(await outputOf('kubectl rollout undo shop', RIGHT)).toContain('or deployment shop')
  expect(await outputOf(APPLY, RIGHT)).not.toContain('Hint')
})

it('refuses a file with thousands of objects in one line', async () => {
  const output = await outputOf(APPLY, `${RIGHT}---\n`.repeat(2_500))
  expect(output).toBe('shop.yaml has 5000 objects. This simulation has room for 20.\n')
})

it.each([
  ['kubectl edit deployment shop', 'Change shop.yaml, and apply it.'],
  ['kubectl top pods', 'kubectl describe nodes'],
  ['kubectl create configmap s --from-literal=CURRENCY=EUR', 'a setting stands under env'],
  ['export CURRENCY=EUR', 'set in this terminal only'],
])('shows a way inside the lesson after %s', async (command, way) => {
  await outputOf(APPLY, RIGHT)
  const output = await outputOf(command, RIGHT)
  expect(output).toContain(way)
  expect(output).not.toContain('playground')
})

it('lists no command in its help that cannot work here', async () => {
  expect(await outputOf('help', RIGHT)).not.toMatch(/\b(edit|top|exec)\b/)
})

it('has a sentence of kubectl explain for each field of the manifest', async () => {
  /** The names under these fields are the writer's own. */
  const maps = ['labels', 'matchLabels', 'requests', 'Service.spec.selector']
  const pathsIn = (value: unknown, path: string): string[] => {
    if (Array.isArray(value)) return value.flatMap((item) => pathsIn(item, path))
    if (typeof value !== 'object' || maps.some((name) => path.endsWith(name))) return [path]
    return [path, ...Object.entries(value!).flatMap(([key, item]) => pathsIn(item, `${path}.${key}`))]
  }
  const text = manifest({ env: { A: 'b' }, requests: { cpu: '1' }, hasProbe: true })
  const sentences = [KIND_SENTENCES, COMMON_SENTENCES, ...Object.values(FIELD_SENTENCES)].flatMap(Object.values)
  for (const path of readManifest(text, 'shop.yaml').flatMap((object) => pathsIn(object, object.kind!))) {
    const [, description] = /DESCRIPTION:\n +(.*)/.exec(await outputOf(`kubectl explain ${path}`, RIGHT))!
    expect(sentences, path).toContain(description)
  }
})
