import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { OUR_SHOP_MANIFEST, SHOP_MANIFEST } from '../../kit/examples/shop/releases.ts'
import { readShopManifest } from './shop-manifest.ts'

const OURS = readFileSync(join(repositoryRoot, OUR_SHOP_MANIFEST), 'utf8')

function readWith(own: string | Buffer | undefined) {
  const root = mkdtempSync(join(tmpdir(), 'shop-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  cpSync(join(repositoryRoot, OUR_SHOP_MANIFEST), join(root, OUR_SHOP_MANIFEST))
  mkdirSync(join(root, 'labs'))
  if (own !== undefined) writeFileSync(join(root, SHOP_MANIFEST), own)
  return readShopManifest(root)
}

it.each([undefined, '', '# Write your shop here.\n'])('takes our manifest if the learner has %j', (own) => {
  expect(readWith(own)).toMatchObject({
    file: OUR_SHOP_MANIFEST,
    objects: [{ kind: 'Deployment' }, { kind: 'Service' }],
  })
})

it.each(['utf8', 'utf16le'] as const)("takes the learner's manifest in %s", (encoding) => {
  const own = Buffer.from(`\ufeff${OURS.replace(/replicas: \d+/, 'replicas: 7')}`, encoding)
  expect(readWith(own)).toMatchObject({ file: SHOP_MANIFEST, objects: [{ spec: { replicas: 7 } }, {}] })
})

it.each([
  ['kind: Deployment', 'kind: Deployment\n  oops: [', /labs\/shop\.yaml: line \d+/],
  ['name: shop', 'name: socks', /needs a Deployment whose metadata.name is "shop". The file has "socks"/],
  ['kind: Service', 'kind: ConfigMap', /needs a Service .* The file has none/],
  ['apps/v1', 'v1', /no kind "Deployment" in the apiVersion "v1"/],
  ['name: shop', 'name: shop\n  namespace: socks', /in the namespace "socks"/],
  ['selector:\n    app: shop', 'selector:\n    app: shops', /would find no pod.*"shops"/],
])('says what is wrong if %j becomes %j', (right, wrong, message) => {
  expect(() => readWith(OURS.replace(right, wrong))).toThrow(message)
})
