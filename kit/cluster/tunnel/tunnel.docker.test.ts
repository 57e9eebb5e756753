/** What a tunnel says when its container ends. */
import Dockerode from 'dockerode'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { describeWith } from '#testing/tools.ts'
import { ensureImages } from '../images/ensure-images.ts'
import { DEMO_IMAGE, PAUSE_IMAGE } from '../images/recipes.ts'
import { openTunnel, type Tunnel } from './tunnel.ts'

describeWith(['docker'], 'a broken tunnel', () => {
  const docker = new Dockerode()
  beforeAll(() => ensureImages(docker))

  async function open(Image: string): Promise<Tunnel> {
    const tunnel = await openTunnel(docker, { Image, HostConfig: { NetworkMode: 'none' } })
    onTestFinished(() => tunnel.close())
    return tunnel
  }

  it('says in one line that its image has no Node', async () => {
    const { broken } = await open(PAUSE_IMAGE)
    expect(await broken).toMatch(/^sh: .*node: .*not found$/)
  })

  it('has the last errors of its agent', async () => {
    const tunnel = await open(DEMO_IMAGE)
    await tunnel.run(['sh', '-c', 'echo last words > /proc/$PPID/fd/2; kill -9 $PPID']).catch(() => {})
    expect(await tunnel.broken).toContain('last words')
  })
})
