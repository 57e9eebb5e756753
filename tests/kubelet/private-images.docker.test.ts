/**
 * Images from a private registry: a simulated registry on loopback, and the real Docker Engine.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Dockerode from 'dockerode'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { tarStream } from '#cluster/images/root-filesystem.ts'
import { connectDocker, untilDone } from '#kubelet/given/docker/docker-engine.ts'
import { isContainerdStore } from '#kubelet/given/docker/docker-local-images.ts'
import { describeWith } from '#testing/tools.ts'
import { type PrivateRegistry, startPrivateRegistry } from './private-registry.ts'

const LOGIN = 'alice:s3cret'
const auth = Buffer.from(LOGIN).toString('base64')
const REFUSAL = /no basic auth credentials|unauthorized/
const docker = new Dockerode()
const engine = connectDocker(docker)

describeWith(['docker'], 'an image of a private registry', () => {
  let home: string
  let registry: PrivateRegistry
  beforeEach(async () => {
    home = mkdtempSync(join(tmpdir(), 'docker-login-'))
    vi.stubEnv('DOCKER_CONFIG', home)
    registry = await startPrivateRegistry(LOGIN)
  })
  afterEach(async () => {
    await engine.removeImage(registry.image)
    registry.stop()
    vi.unstubAllEnvs()
    rmSync(home, { recursive: true })
  })
  const configure = (config: object) => writeFileSync(join(home, 'config.json'), JSON.stringify(config))

  it('is not pulled without credentials', async () => {
    await expect(engine.pullImage(registry.image)).rejects.toThrow(REFUSAL)
    expect([...registry.callers]).toEqual([''])
  })

  it('is pulled with the credentials of "docker login"', async () => {
    configure({ auths: { [registry.address]: { auth } } })
    await engine.pullImage(registry.image)
    expect(await engine.inspectImage(registry.image)).toBeDefined()
  })

  it("is pulled with the user's credential helper", async () => {
    const helper = join(home, 'docker-credential-test')
    writeFileSync(
      helper,
      `#!/bin/sh
read -r server
test "$1 $server" = "get ${registry.address}" && echo '{"Username": "alice", "Secret": "s3cret"}'
`,
    )
    chmodSync(helper, 0o755)
    vi.stubEnv('PATH', `${home}:${process.env.PATH}`)
    configure({ auths: { [registry.address]: {} }, credsStore: 'test' })
    await engine.pullImage(registry.image)
    expect(await engine.inspectImage(registry.image)).toBeDefined()
  })

  it("is pulled with the pod's credentials first, and with the user's when those are refused", async () => {
    configure({ auths: { [registry.address]: { auth } } })
    const mallory = { serverAddress: registry.address, username: 'mallory', password: 'x' }
    await engine.pullImage(registry.image, [{ ...mallory, serverAddress: 'elsewhere.example' }, mallory])
    expect([...registry.callers].filter(Boolean)).toEqual(['mallory:x', LOGIN])
  })

  const alice = () => [{ serverAddress: registry.address, username: 'alice', password: 's3cret' }]

  it('is pulled again, so another kubelet does not get it without credentials', async () => {
    await engine.pullImage(registry.image, alice())
    await expect(connectDocker().pullImage(registry.image)).rejects.toThrow(REFUSAL)

    const first = await engine.inspectImage(registry.image)
    onTestFinished(() => engine.removeImage(first!.id))
    await registry.pushNewImage()
    await connectDocker().pullImage(registry.image, alice())
    expect((await engine.inspectImage(registry.image))?.id).not.toBe(first?.id)
    await expect(connectDocker().pullImage(registry.image)).rejects.toThrow(REFUSAL)
  })

  it('is pulled again after "docker pull", as the policy Always demands', async () => {
    const authconfig = { username: 'alice', password: 's3cret', serveraddress: registry.address }
    await untilDone(docker, await docker.pull(registry.image, { authconfig }))
    const first = await engine.inspectImage(registry.image)
    onTestFinished(() => engine.removeImage(first!.id))
    await registry.pushNewImage()
    await engine.pullImage(registry.image, alice())
    expect((await engine.inspectImage(registry.image))?.id).not.toBe(first?.id)
  })

  /** Only with the containerd image store may the kubelet ask the registry whose image it is. */
  async function expectNoPull(image: string, credentials: ReturnType<typeof alice>): Promise<void> {
    const before = await engine.inspectImage(image)
    registry.callers.clear()
    await engine.pullImage(image, credentials)
    expect((await engine.inspectImage(image))?.id).toBe(before!.id)
    if (!isContainerdStore(await docker.info())) expect([...registry.callers]).toEqual([])
  }

  it('is not pulled under a name that "docker tag" has given it', async () => {
    await engine.pullImage(registry.image, alice())
    const repo = `${registry.address}/mine`
    await docker.getImage(registry.image).tag({ repo })
    onTestFinished(() => engine.removeImage(repo))
    await expectNoPull(repo, [])
  })

  it('does not replace a local image of the same name', async () => {
    const [, repo, tag] = /^(.*):(.*)$/.exec(registry.image)!
    const files = tarStream(new Map([['/mine', { kind: 'text', text: registry.address, mode: 0o644 }]]))
    await untilDone(docker, await docker.importImage(files as never, { repo, tag }))
    await expectNoPull(registry.image, alice())
  })
})
