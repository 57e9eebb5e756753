/**
 * A learner's ~/.kube/config names a cluster at work. A server on this machine stands in for it.
 *
 * @module-tag slow
 */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createKitFolder, type KitFolder } from '#tests/testing/kit-folder.ts'
import { writeFiles } from '#tests/testing/small-repository.ts'
import { otherClusterWarning } from './other-cluster.ts'

const WARNING = `In a terminal without the kit's KUBECONFIG, kubectl talks to another cluster: "work".`
let connections = 0
const server = createServer((socket) => {
  connections++
  socket.destroy()
})
let folder: KitFolder
let config: string

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  folder = createKitFolder()
  config = JSON.stringify({
    'current-context': 'work',
    contexts: [{ name: 'work', context: { cluster: 'work', user: 'me' } }],
    clusters: [{ name: 'work', cluster: { server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } }],
    users: [{ name: 'me', user: {} }],
  })
  writeFiles(folder.path, {
    '.kube/config': config,
    kit: 'current-context: brain-and-muscle-default',
    staging: 'current-context: staging',
    damaged: '{',
  })
})
afterEach(() => {
  expect(connections).toBe(0)
  expect(readFileSync(join(folder.path, '.kube/config'), 'utf8')).toBe(config)
})
afterAll(() => {
  server.close()
  folder.remove()
})

const inFolder = (name: string) => join(folder.path, name)

it('the other cluster is named, even if this terminal has the KUBECONFIG of the kit', () => {
  expect(otherClusterWarning('', folder.path)).toBe(WARNING)
  expect(otherClusterWarning(inFolder('kit'), folder.path)).toBe(WARNING)
  expect(otherClusterWarning(inFolder('staging'), folder.path)).toContain('"staging"')
})

it.each(['kit', 'damaged', 'missing'])('nothing is said about the kubeconfig "%s"', (name) => {
  expect(otherClusterWarning(inFolder(name), inFolder('empty-home'))).toBeUndefined()
})

describe.runIf(process.platform === 'linux')('in a new terminal', () => {
  const terminal = () => ({ HOME: folder.path, KUBECONFIG: '', DOCKER_HOST: `unix://${inFolder('no-engine')}` })

  it('doctor names the other cluster', async () => {
    const doctor = folder.run(['doctor', '--json'], terminal())
    await doctor.exitCode
    expect(JSON.parse(doctor.output())).toContainEqual(expect.objectContaining({ remedy: WARNING }))
  })

  it("the example operator asks for the kit's cluster", async () => {
    const main = join(repositoryRoot, 'kit/examples/operator/main.ts')
    const operator = folder.shell(`node_modules/.bin/tsx '${main}'`, terminal())
    expect(await operator.exitCode).toBe(1)
    expect(operator.output()).toContain('Cannot read the kubeconfig .cluster/default/kubeconfig')
  })

  it('npm start names the other cluster', async () => {
    const start = folder.run(['up', '--small', '--runtime', 'fake', '--nodes', '1'], terminal())
    await start.says(/Things to try/).finally(() => start.process.kill())
    await start.exitCode
    expect(start.output()).toContain(WARNING)
  })
})
