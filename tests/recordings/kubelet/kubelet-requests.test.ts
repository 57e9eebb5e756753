/**
 * Replay of the requests of a kubelet 1.32 in its first minute: our API server must give the same answers, and have the same Node and Lease
 * afterwards.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ApiObject } from '#kit/api/objects.ts'
import {
  type PlainServer,
  startPlainServer,
  type WireAnswer,
  type WireRequest,
} from '../../apiserver/testing/plain-server.ts'
import { recording } from '../files.ts'

interface RecordedRequest {
  readonly t: number
  readonly verb: 'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'delete'
  readonly uri: string
  readonly code: number
  readonly requestObject?: ApiObject
}

interface Recording {
  readonly registrationRequests: readonly RecordedRequest[]
  readonly node: ApiObject
  readonly lease: ApiObject
}

const METHODS = {
  get: 'GET',
  list: 'GET',
  watch: 'GET',
  create: 'POST',
  update: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
}
const KUBELET = 'system:node:node-1'
const PODS = ['t1', 't2', 't3']

describe("upstream's kubelet", () => {
  const recorded = recording<Recording>('kubelet-node.json')
  // The recorded server gave its pods one ConfigMap more than Kubernetes does.
  const requests = (recorded?.registrationRequests ?? []).filter(({ uri }) => !uri.includes('openshift'))
  let server: PlainServer
  /** "Pod/t1" → uid on this server. The recording has none. */
  const uids = new Map<string, string>()

  beforeAll(async () => {
    const groups = ['system:nodes', 'system:authenticated']
    server = await startPlainServer(new Map([[KUBELET, { name: KUBELET, groups }]]))
    const create = (path: string, body: object) => server.ask(path, { method: 'POST', body })
    await create('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } })
    await create('/api/v1/namespaces/default/configmaps', { metadata: { name: 'kube-root-ca.crt' } })
  })
  afterAll(() => server?.stop())

  it('was recorded', () => expect(requests.length).toBeGreaterThan(60))

  it('gets the same answers', async () => {
    const answers: string[] = []
    const watches: Promise<void>[] = []
    for (const request of requests.toSorted((a, b) => a.t - b.t)) {
      const { verb, uri, code } = request
      // It asks for a ConfigMap as soon as it has a pod that needs one.
      const pod = uri.includes('/configmaps') ? PODS[0] : /\/pods\/([^/?]+)/.exec(uri)?.[1]
      if (pod && code === 200 && !(await current(`/api/v1/namespaces/default/pods/${pod}`))) await createPod(pod)
      if (pod && /"phase":"Failed"/.test(JSON.stringify(request))) await deletePod(pod)
      if (verb === 'watch') watches.push(watchBriefly(uri, answers))
      else answers.push(`${verb} ${uri} ${await send(request)}`)
    }
    await Promise.all(watches)
    const expected = requests.map(({ verb, uri, code }) => `${verb} ${uri} ${code}`)
    expect(answers.toSorted()).toEqual(expected.toSorted())
  })

  it('leaves the same objects', async () => {
    for (const object of [recorded?.node, recorded?.lease]) {
      const isNode = object?.kind === 'Node'
      const path = isNode
        ? '/api/v1/nodes/node-1'
        : '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1'
      expect(comparable(await current(path))).toMatchObject(comparable(object))
    }
    for (const pod of PODS) expect((await server.ask(`/api/v1/namespaces/default/pods/${pod}`)).status).toBe(404)
  })

  async function ask(path: string, request?: WireRequest): Promise<WireAnswer> {
    const answer = await server.ask(path, request)
    const { kind, metadata } = answer.body
    if (metadata?.uid) uids.set(`${kind}/${metadata.name}`, metadata.uid)
    return answer
  }

  async function current(path: string): Promise<ApiObject | undefined> {
    const { status, body } = await ask(path)
    return status === 200 ? body : undefined
  }

  async function createPod(name: string): Promise<void> {
    const spec = { nodeName: 'node-1', containers: [{ name: name === 't1' ? 'main' : name, image: 'busybox:1' }] }
    const body = { metadata: { name }, spec }
    const { status, body: answer } = await ask('/api/v1/namespaces/default/pods', { method: 'POST', body })
    expect(status, answer.message).toBe(201)
  }

  async function deletePod(name: string): Promise<void> {
    await server.ask(`/api/v1/namespaces/default/pods/${name}`, { method: 'DELETE' })
  }

  /** From the newest version, since versions are not the same; to the first silence. */
  async function watchBriefly(uri: string, answers: string[]): Promise<void> {
    const url = new URL(uri, server.url)
    url.searchParams.delete('resourceVersion')
    url.searchParams.set('timeoutSeconds', '1')
    const lines = await server.watch(url.pathname + url.search, undefined, { Authorization: `Bearer ${KUBELET}` })
    const mark = lines.at(-1)
    answers.push(`watch ${uri} ${mark?.type === 'BOOKMARK' ? 200 : JSON.stringify(mark)}`)
  }

  async function send({ verb, uri, requestObject }: RecordedRequest): Promise<number> {
    const [path = ''] = uri.replace(/\/(status|token)(?=\?|$)/, '').split('?')
    const { uid, resourceVersion } = (verb === 'create' ? undefined : await current(path))?.metadata ?? {}
    const text = JSON.stringify(requestObject && withWireVersion(requestObject), (_field, value) =>
      value?.uid === '<uid>' ? { ...value, uid: uids.get(`${value.kind}/${value.name}`) ?? uid } : value,
    )
    const body: ApiObject | undefined = text && JSON.parse(text)
    if (verb === 'update') Object.assign(body?.metadata ?? {}, { resourceVersion })
    const contentType = verb === 'patch' ? 'application/strategic-merge-patch+json' : 'application/json'
    const headers = { Authorization: `Bearer ${KUBELET}`, 'Content-Type': contentType }
    const answer = await ask(uri, { method: METHODS[verb], headers, body })
    return answer.status
  }
})

/** The audit log, from which the requests are, shows options in the server's own version. */
function withWireVersion(object: ApiObject): ApiObject {
  return object.apiVersion === 'meta.k8s.io/__internal' ? { ...object, apiVersion: 'v1' } : object
}

/** Without fields that changed after the first minute, or that the recording lacks. */
function comparable({ kind, metadata, spec, status }: ApiObject = {}): object {
  const { podCIDR, podCIDRs, taints, renewTime, ...specified } = (spec ?? {}) as Record<string, unknown>
  const { images, conditions, nodeInfo, ...reported } = (status ?? {}) as Record<string, unknown>
  const owners = metadata?.ownerReferences?.map(({ uid, ...owner }) => owner)
  return { kind, labels: metadata?.labels, owners, spec: specified, status: reported }
}
