/**
 * The command of the example operator, against an API server over TLS. Its rules are judged by the tests of its step.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { WEBSITES, type Website } from '#controllers/given/operator/website.ts'
import type { ApiObject, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { parseYaml } from '#kit/yaml.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { startTestApiServer } from '../apiserver/testing/test-api-server.ts'
import { createKitFolder } from '../testing/kit-folder.ts'

const EXAMPLE = join(repositoryRoot, 'kit/examples/operator')
const greeting = { namespace: 'default', name: 'greeting' }

it('builds the example Website, and removes its DNS record when it is deleted', async () => {
  const server = await startTestApiServer(createSimEtcdStore())
  const folder = createKitFolder()
  const operator = folder.shell(`node_modules/.bin/tsx '${EXAMPLE}/main.ts'`, { KUBECONFIG: server.kubectl.kubeconfig })
  onTestFinished(async () => {
    if (operator.process.exitCode === null) process.kill(-operator.process.pid!, 'SIGINT')
    await operator.exitCode
    await server.stop()
    folder.remove()
  })
  const { client } = server
  const website = () => unlessMissing(client.get<Website>(WEBSITES, greeting))
  const records = () => JSON.parse(readFileSync(join(folder.path, '.lab/dns-records.json'), 'utf8'))

  await operator.says(/waits for Websites/)
  await client.create(WEBSITES, parseYaml(readFileSync(join(EXAMPLE, 'website.yaml'), 'utf8')) as ApiObject)
  await expect.poll(website).toMatchObject({ status: { observedGeneration: 1 } })
  const { spec } = await client.get<Service>(resources.services, greeting)
  expect(records()).toMatchObject([{ host: 'greeting.default.example.com', address: spec!.clusterIP }])

  await client.delete(WEBSITES, greeting)
  await expect.poll(website).toBeUndefined()
  expect(records()).toEqual([])
})
