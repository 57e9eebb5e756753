import Dockerode from 'dockerode'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { describeWith } from '#testing/tools.ts'
import { ensureImages, type ImageProgress, importImage } from './ensure-images.ts'
import { DEMO_IMAGE, NODE_IMAGE, PAUSE_IMAGE, pauseRecipe } from './recipes.ts'
import { runInContainer } from './run-in-container.ts'

const label = { 'brain-and-muscle.cluster': `images-test-${process.pid}` }

describeWith(['docker'], 'the images that the kit makes from programs of this machine', () => {
  const docker = new Dockerode()
  beforeAll(() => ensureImages(docker))
  afterAll(async () => {
    const left = await docker.listContainers({
      all: true,
      filters: { label: [`brain-and-muscle.cluster=${label['brain-and-muscle.cluster']}`] },
    })
    await Promise.all(left.map(({ Id }) => docker.getContainer(Id).remove({ force: true })))
  })

  const run = (image: string, command: string, capabilities: string[] = []) =>
    runInContainer(docker, { image, command: ['sh', '-c', command], label, capabilities })

  it('are built once, and then used again', async () => {
    const seen: ImageProgress[] = []
    await ensureImages(docker, (progress) => seen.push(progress))
    expect(seen.map(({ step }) => step)).toEqual(['present', 'present', 'present'])
  })

  it('are not used if their programs do not run in them', async () => {
    const { files } = await pauseRecipe()
    const check = 'echo "Cannot find module"; exit 3'
    const broken = { reference: 'brain-and-muscle/broken:1', files, config: [], check }
    await expect(importImage(docker, broken, 'test')).rejects.toThrow(/broken:1 .*exited with 3:\nCannot find module/)
    expect(await docker.listImages({ filters: { reference: ['brain-and-muscle/broken'] } })).toEqual([])
  })

  it('give the output of a command as text, even if it is JSON', async () => {
    expect(JSON.parse((await run(DEMO_IMAGE, `echo '{"a": 1}'`)).output)).toEqual({ a: 1 })
  })

  it('demo answers HTTP requests with its host name, on $PORT', async () => {
    const ask = 'wget -qO- http://127.0.0.1:8081/'
    const command = `PORT=8081 node /demo/server.mjs & until ${ask} 2>/dev/null; do sleep 0.05; done`
    expect((await run(DEMO_IMAGE, command)).output).toMatch(/^[0-9a-f]{12}$/m)
  })

  it('node accepts the matches and targets that kube-proxy writes', async () => {
    const rules = [
      '-t nat -A POSTROUTING -m statistic --mode random --probability 0.5 -j MASQUERADE --random-fully',
      '-A INPUT -m recent --name X --set -m addrtype --dst-type LOCAL -j REJECT',
      '-t nat -A PREROUTING -p sctp -m sctp --dport 80 -j DNAT --to-destination 10.0.0.1:80',
    ]
    const result = await run(NODE_IMAGE, rules.map((rule) => `iptables ${rule}`).join(' && '), ['NET_ADMIN'])
    expect(result).toEqual({ exitCode: 0, output: '' })
  })

  it('node has a wget that takes a timeout', async () => {
    const result = await run(NODE_IMAGE, 'wget -T 3 -qO- http://127.0.0.1:30080 2>&1')
    expect(result.exitCode).toBe(1)
    expect(result.output).toContain('Connection refused')
  })

  it('pause stops at once after SIGTERM', async () => {
    const container = await docker.createContainer({ Image: PAUSE_IMAGE, Labels: label })
    await container.start()
    // The first process of a container ignores SIGTERM until it has a handler. The script sets it before it sleeps.
    await expect.poll(async () => (await container.top()).Processes.join()).toContain('sleep 86400')
    // Had it not stopped by itself, Docker would have killed it after this long, and the exit code would be 137.
    await container.stop({ t: 60 })
    expect((await container.inspect()).State.ExitCode).toBe(0)
    await container.remove({ force: true })
  })
})
