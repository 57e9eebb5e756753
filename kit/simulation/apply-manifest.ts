/** `kubectl apply --server-side` for a simulated cluster: creates what a manifest describes, or changes it. */
import type { ApiObject } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource, resourcePath, resources } from '#kit/api/resources.ts'
import { type Status, StatusError } from '#kit/api/status-error.ts'
import type { SimulatedCluster } from './cluster.ts'
import type { Request } from './moves.ts'
import { readManifest } from './read-manifest.ts'

const QUERY = { fieldManager: 'kubectl', force: 'true' }

/** Says what was applied, a line for each object. Throws with the API server's words. */
export async function applyManifest(cluster: SimulatedCluster, text: string): Promise<string> {
  const objects = readManifest(text, 'the manifest')
  if (objects.length === 0) throw new Error('This manifest contains no object.')
  const said: string[] = []
  for (const object of objects) {
    const resource = resourceOf(object) ?? customResourceOf(cluster, object)
    const { name, namespace = 'default' } = object.metadata ?? {}
    if (!name) throw new Error(`A ${object.kind} has no metadata.name.`)
    const path = resourcePath(resource, { name, ...(resource.namespaced && { namespace }) })
    const send = async (request: Omit<Request, 'type' | 'body'>) =>
      (await cluster.play({ type: 'request', ...request, body: object }))!
    let answer = await send({ method: 'PATCH', path, query: QUERY, contentType: 'application/apply-patch+yaml' })
    // The small API server has no server-side apply.
    if (answer.code === 415) {
      answer = await send({ method: 'PATCH', path, contentType: 'application/strategic-merge-patch+json' })
      if (answer.code === 404) answer = await send({ method: 'POST', path: path.slice(0, path.lastIndexOf('/')) })
    }
    if (answer.code >= 400) throw StatusError.from(answer.object as Status)
    said.push(`${object.kind} ${name} ${answer.code === 201 ? 'created' : 'applied'}`)
  }
  return said.join(', ')
}

type Place = Pick<Resource, 'group' | 'version' | 'plural' | 'namespaced'>

interface Definition {
  readonly spec: { readonly group: string; readonly scope: string; readonly names: { kind: string; plural: string } }
}

function resourceOf({ apiVersion, kind }: ApiObject): Place | undefined {
  return Object.values(resources).find((each) => each.kind === kind && apiVersionOf(each) === apiVersion)
}

function customResourceOf(cluster: SimulatedCluster, { apiVersion = '', kind }: ApiObject): Place {
  const [group = '', version = ''] = apiVersion.split('/')
  const definitions = cluster.list<Definition>(resources.customResourceDefinitions)
  const found = definitions.find(({ spec }) => spec.group === group && spec.names.kind === kind)?.spec
  if (!found) throw new Error(`This cluster does not serve the kind "${kind}" of ${apiVersion}.`)
  return { group, version, plural: found.names.plural, namespaced: found.scope === 'Namespaced' }
}
