/** Which images are never pulled, by what each of Docker's image stores says about them. */
import { expect, it } from 'vitest'
import { type ImageStore, isLocalImage } from '#kubelet/given/docker/docker-local-images.ts'

const IndexServerAddress = 'https://index.hub.example/v1/'
const STORES: Readonly<Record<string, ImageStore>> = {
  classic: { IndexServerAddress, DriverStatus: [['Backing Filesystem', 'extfs']] },
  containerd: { IndexServerAddress, DriverStatus: [['driver-type', 'io.containerd.snapshotter.v1']] },
}
const PULLED = 'web@sha256:1'

it.each([
  ['classic', 'web', ['web:latest'], [], true],
  ['classic', 'web', ['web:latest'], [PULLED], false],
  ['classic', 'hub.example/library/web:1', ['web:1', 'mine:1'], [PULLED], false],
  ['classic', 'mine:1', ['web:1', 'mine:1'], [PULLED], true],
  ['classic', 'sha256:2', ['web:1'], [PULLED], false],
  ['containerd', 'web', ['web:latest'], [PULLED], true],
  ['containerd', 'hub.test:5000/web', ['hub.test:5000/web:latest'], ['hub.test:5000/web@sha256:1'], true],
  ['containerd', 'library/web', ['web:latest', PULLED], [PULLED], false],
  ['containerd', 'web:1@sha256:1', [PULLED], [PULLED], false],
  ['containerd', 'mine', ['web:1', 'mine:latest', PULLED], [PULLED, 'mine@sha256:1'], true],
])(
  'in the %s store, %s with the tags %j and the digests %j is local: %s',
  (store, image, RepoTags, RepoDigests, is) => {
    expect(isLocalImage(image, { RepoTags, RepoDigests }, STORES[store]!)).toBe(is)
  },
)

it.each([
  ['web:1', { Pull: [{ Repository: 'hub.example/library/web' }] }, false],
  ['mine:1', { Pull: [{ Repository: 'hub.example/library/web' }] }, true],
  ['web:1', { Pull: null }, true],
  ['web:1', null, true],
])('if the engine gives %s the identity %j, the image is local: %s', (image, Identity, is) => {
  const found = { RepoTags: ['web:1', 'mine:1'], RepoDigests: [PULLED], Identity }
  expect(isLocalImage(image, found, STORES.containerd!)).toBe(is)
})
