/** The images of the shop, one for each of its releases. */
import type Dockerode from 'dockerode'
import { linesOf, PRODUCTION_RELEASE, SHOP_PORT, SHOP_RELEASES, shopImage } from '../../examples/shop/releases.ts'
import { ensureDerivedImage } from './derived-image.ts'

/** Makes those that are missing or stale. The demo image must be there. */
export async function ensureShopImages(docker: Dockerode): Promise<void> {
  const made = [...SHOP_RELEASES, PRODUCTION_RELEASE].map((release) =>
    ensureDerivedImage(docker, {
      reference: shopImage(release.version),
      folder: 'shop',
      fileNames: ['server.mjs', 'page.html'],
      config: {
        Cmd: ['node', '/shop/server.mjs'],
        WorkingDir: '/shop',
        Env: [`SHOP_RELEASE=${JSON.stringify({ ...release, port: SHOP_PORT, lines: linesOf(release) })}`],
      },
    }),
  )
  // Only at the end, because an error ends the process, and the other containers must be removed before.
  for (const result of await Promise.allSettled(made)) if (result.status === 'rejected') throw result.reason
}
