/** The application of the finale: a Deployment of three pods that serve a page, and their Service. */
import { readFileSync } from 'node:fs'
import type { Deployment, PodSpec, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { DEMO_IMAGE } from '../images/recipes.ts'

export const APP = { namespace: 'default', name: 'web' }
export const REPLICAS = 3

/** Returns the cluster IP of the Service. */
export async function createApp(client: ApiClient): Promise<string> {
  const labels = { app: APP.name }
  const template = { metadata: { labels }, spec: podSpec() }
  await client.create<Deployment>(resources.deployments, {
    metadata: APP,
    spec: { replicas: REPLICAS, selector: { matchLabels: labels }, template },
  })
  const service = await client.create<Service>(resources.services, {
    metadata: APP,
    spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }] },
  })
  return service.spec!.clusterIP!
}

/** Gives the Deployment a new template, which starts a rolling update. Returns the new version. */
export async function releaseNextVersion(client: ApiClient): Promise<number> {
  const { spec } = await client.get<Deployment>(resources.deployments, APP)
  const present = spec?.template.spec?.containers[0]?.env?.find(({ name }) => name === 'VERSION')?.value
  const version = (Number(present) || 0) + 1
  const container = { name: APP.name, env: [{ name: 'VERSION', value: String(version) }] }
  const patch = { spec: { template: { spec: { containers: [container] } } } }
  await client.patch(resources.deployments, APP, 'application/strategic-merge-patch+json', patch)
  return version
}

/** The command that runs a program of `in-containers`. The image needs no file for it. */
export function commandOf(program: string): string[] {
  return ['node', '--input-type=module', '--eval', read(program)]
}

function podSpec(): PodSpec {
  const container = {
    name: APP.name,
    image: DEMO_IMAGE,
    command: commandOf('server.mjs'),
    env: [
      { name: 'VERSION', value: '1' },
      { name: 'PAGE', value: read('page.html') },
    ],
    readinessProbe: { tcpSocket: { port: 8080 } },
    resources: { requests: { cpu: '50m', memory: '32Mi' } },
  }
  return { containers: [container] }
}

function read(file: string): string {
  return readFileSync(new URL(`./in-containers/${file}`, import.meta.url), 'utf8')
}
