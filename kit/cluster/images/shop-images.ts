/**
 * The images of the shop, one for each of its releases. Each is the demo image and a layer with two small files, so
 * making them copies almost nothing.
 */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type Dockerode from 'dockerode'
import { linesOf, PRODUCTION_RELEASE, SHOP_PORT, SHOP_RELEASES, shopImage } from '../../examples/shop/releases.ts'
import { DEMO_IMAGE } from './recipes.ts'
import { type ImageFile, tarStream } from './root-filesystem.ts'

const MADE_OF_LABEL = 'brain-and-muscle.shop'

/** Makes those that are missing or stale. The demo image must be there. */
export async function ensureShopImages(docker: Dockerode): Promise<void> {
  const files = new Map(['server.mjs', 'page.html'].map((name) => [`/shop/${name}`, fileOf(name)]))
  const { Id: base } = await docker.getImage(DEMO_IMAGE).inspect()
  const made = [...SHOP_RELEASES, PRODUCTION_RELEASE].map(async (release) => {
    const config = {
      Cmd: ['node', '/shop/server.mjs'],
      WorkingDir: '/shop',
      Env: [`SHOP_RELEASE=${JSON.stringify({ ...release, port: SHOP_PORT, lines: linesOf(release) })}`],
    }
    const madeOf = createHash('sha256')
      .update(JSON.stringify([base, config, [...files]]))
      .digest('hex')
    const image = shopImage(release.version)
    const present = await docker
      .getImage(image)
      .inspect()
      .catch(() => undefined)
    if (present?.Config.Labels?.[MADE_OF_LABEL] === madeOf) return
    const container = await docker.createContainer({ ...config, Image: base, Labels: { [MADE_OF_LABEL]: madeOf } })
    try {
      await container.putArchive(tarStream(files) as unknown as NodeJS.ReadableStream, { path: '/' })
      const [repo, tag] = image.split(':')
      await container.commit({ _query: { container: container.id, repo, tag }, _body: {} })
    } finally {
      await container.remove({ force: true })
    }
  })
  // Only at the end, because an error ends the process, and the other containers must be removed before.
  for (const result of await Promise.allSettled(made)) if (result.status === 'rejected') throw result.reason
}

function fileOf(name: string): ImageFile {
  return { kind: 'text', text: readFileSync(new URL(`./shop/${name}`, import.meta.url), 'utf8'), mode: 0o644 }
}
