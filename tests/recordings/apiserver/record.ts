/** Records what kube-apiserver says about itself, and how it answers the bad requests of the last recording. */
import type { ApiObject } from '#kit/api/objects.ts'
import { recording, withoutDescriptions, writeRecording } from '../files.ts'
import { startRealApiServer } from '../real-programs.ts'
import { type AskedServer, serverAt } from '../requests/server.ts'

const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'
const TABLE = 'application/json;g=meta.k8s.io;v=v1;as=Table'

interface ResourceList {
  readonly resources?: readonly { readonly name: string; readonly verbs: readonly string[] }[]
}

interface GroupList {
  readonly groups: readonly { readonly versions: readonly { readonly groupVersion: string }[] }[]
}

export async function recordDocuments(programs: string): Promise<void> {
  await using real = await startRealApiServer(programs)
  using stack = new DisposableStack()
  const server = stack.adopt(serverAt(real.url, real.token), (one) => one.close())

  const { '/apis': groupList } = await readAll<GroupList>(server, ['/apis'])
  const groupVersions = groupList!.groups.flatMap(({ versions }) => versions.map(({ groupVersion }) => groupVersion))
  const paths = ['/api/v1', ...groupVersions.map((name) => `/apis/${name}`)]
  const legacy = await readAll<ResourceList>(server, ['/api', '/apis', ...paths])
  writeRecording('discovery-legacy.json', legacy)
  writeRecording('discovery-aggregated.json', await readAll(server, ['/api', '/apis'], AGGREGATED))

  const documents = await readAll(server, paths, 'application/json', '/openapi/v3')
  const byName = Object.entries(documents).map(([path, document]) => [path.slice(1), document])
  writeRecording('openapi-v3.json', withoutDescriptions(Object.fromEntries(byName)))

  const lists = paths.flatMap((path) =>
    legacy[path]!.resources!.filter(({ verbs }) => verbs.includes('list')).map(({ name }) => `${path}/${name}`),
  )
  const tables = Object.entries(await readAll(server, lists, TABLE))
  const columns = tables.map(([path, table]) => [path, table.columnDefinitions])
  writeRecording('table-columns.json', withoutDescriptions(Object.fromEntries(columns)))

  writeRecording('default-roles.json', await defaultRoles(server))
  writeRecording('error-shapes.json', await errorShapes(server))
}

/** @returns the answers by their paths */
async function readAll<T = ApiObject>(server: AskedServer, paths: readonly string[], accept?: string, prefix = '') {
  const answers: Record<string, T> = {}
  for (const path of paths) {
    const { code, object } = await server.ask({ method: 'GET', path: prefix + path, accept })
    if (code !== 200) throw new Error(`${prefix}${path} is answered with ${code}: ${object.message}`)
    answers[path] = object as T
  }
  return answers
}

async function defaultRoles(server: AskedServer): Promise<ApiObject[]> {
  const plurals = ['clusterroles', 'clusterrolebindings', 'roles', 'rolebindings']
  const paths = plurals.map((plural) => `/apis/rbac.authorization.k8s.io/v1/${plural}`)
  const lists = await readAll<{ kind: string; items: ApiObject[] }>(server, paths)
  return Object.values(lists).flatMap(({ kind, items }) =>
    items.map(({ metadata: { name, namespace, labels } = {}, ...content }) => ({
      kind: kind.replace(/List$/, ''),
      metadata: { name, namespace, labels },
      ...content,
    })),
  )
}

async function errorShapes(server: AskedServer): Promise<object> {
  const shapes = recording<Record<string, { request: string; answer: unknown }>>('error-shapes.json')
  for (const shape of Object.values(shapes)) {
    const [method = '', path = ''] = shape.request.split(' ')
    const { code, object } = await server.ask({ method, path })
    shape.answer = { httpStatus: code, ...(object.kind ? object : { text: `${object.message}\n` }) }
  }
  return shapes
}
