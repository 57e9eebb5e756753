/** Content negotiation for protobuf. The expected answers are those of kube-apiserver 1.32. */

import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { decodeProtobuf, readFields } from '#apiserver/given/extensions/protobuf/decode-message.ts'
import { protobuf } from '#apiserver/given/extensions/protobuf/extension.ts'
import { startHttpServer } from '#apiserver/given/http/http-server.ts'
import type { HttpServer } from '#apiserver/given/http/http-server-options.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiResponse } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'

const PROTOBUF = 'application/vnd.kubernetes.protobuf'
const METADATA = `${PROTOBUF};as=PartialObjectMetadata;g=meta.k8s.io;v=v1`
const TABLE = `${PROTOBUF};as=Table;g=meta.k8s.io;v=v1`

const verbs = ['get', 'list', 'watch'] as const
const podRow: KindRow = { resource: resources.pods, verbs, subresources: [], storagePrefix: 'pods' }
const widgetRow: KindRow = {
  resource: { ...resources.pods, group: 'example.com', kind: 'Widget', plural: 'widgets', singular: 'widget' },
  verbs,
  subresources: [],
  storagePrefix: 'widgets',
}
const metadata = { name: 'web', namespace: 'default' }
const pod: ApiObject = { apiVersion: 'v1', kind: 'Pod', metadata }

const PODS = '/api/v1/namespaces/default/pods'
const WIDGETS = '/apis/example.com/v1/namespaces/default/widgets'

const notFound: ApiResponse = {
  kind: 'object',
  code: 404,
  object: { ...new StatusError(404, 'NotFound', 'no').toStatus() },
}

const answers: Readonly<Record<string, () => ApiResponse>> = {
  [`${PODS}/web`]: () => ({ kind: 'object', code: 200, object: pod, row: podRow }),
  [`${WIDGETS}/web`]: () => ({
    kind: 'object',
    code: 200,
    object: { apiVersion: 'example.com/v1', kind: 'Widget', metadata },
    row: widgetRow,
  }),
  [PODS]: () => ({
    kind: 'watch',
    row: podRow,
    events: (async function* () {
      yield { type: 'ADDED' as const, object: pod }
      const annotations = { 'k8s.io/initial-events-end': 'true' }
      yield { type: 'BOOKMARK' as const, object: { apiVersion: 'v1', kind: 'Pod', metadata: { annotations } } }
    })(),
    stop() {},
  }),
}

let server: HttpServer
beforeAll(async () => {
  server = await startHttpServer({
    handle: async ({ path }) => answers[path]?.() ?? notFound,
    kinds: [podRow, widgetRow],
    extensions: [protobuf],
    bindAddresses: ['127.0.0.1'],
    port: 0,
  })
})
afterAll(() => server?.stop())

async function ask(path: string, accept: string) {
  const response = await fetch(`http://127.0.0.1:${server.port}${path}`, { headers: { Accept: accept } })
  const bytes = Buffer.from(await response.arrayBuffer())
  return { code: response.status, type: response.headers.get('content-type') ?? '', bytes }
}

describe('answers', () => {
  it.each([
    // accept, path, code, type, kind
    [`${PROTOBUF}, application/json`, `${PODS}/web`, 200, PROTOBUF, 'Pod'],
    [`application/json, ${PROTOBUF}`, `${PODS}/web`, 200, 'application/json', 'Pod'],
    [`${PROTOBUF}, */*`, `${PODS}/nope`, 404, PROTOBUF, 'Status'],
    [METADATA, `${PODS}/web`, 200, PROTOBUF, 'PartialObjectMetadata'],
    [METADATA, `${PODS}/nope`, 404, 'application/json', 'Status'],
    [TABLE, `${PODS}/web`, 406, 'application/json', 'Status'],
    [`${TABLE}, application/json`, `${PODS}/web`, 200, 'application/json', 'Pod'],
    [PROTOBUF, `${WIDGETS}/web`, 406, PROTOBUF, 'Status'],
    [`${PROTOBUF}, application/json`, `${WIDGETS}/web`, 200, 'application/json', 'Widget'],
    [`${PROTOBUF}, application/json`, `${WIDGETS}/nope`, 404, PROTOBUF, 'Status'],
    [METADATA, `${WIDGETS}/web`, 200, PROTOBUF, 'PartialObjectMetadata'],
  ])('to "%s" for %s are %d, %s, %s', async (accept, path, code, type, kind) => {
    const answer = await ask(path, accept)
    const object = answer.type === PROTOBUF ? decodeProtobuf(answer.bytes) : JSON.parse(answer.bytes.toString())
    expect([answer.code, answer.type, object.kind]).toEqual([code, type, kind])
    if (kind !== 'Status') expect(object.metadata).toEqual(metadata)
  })

  it('to a watch are frames, each with its length first', async () => {
    const { type, bytes } = await ask(PODS, `${PROTOBUF};stream=watch`)
    expect(type).toBe(`${PROTOBUF};stream=watch`)
    const [added, bookmark] = eventsIn(bytes)
    expect(added).toMatchObject({ type: 'ADDED', object: { kind: 'Pod', metadata } })
    // Clients make a list of the events before this one, and take its kind from here.
    const blueprint = bookmark?.object.metadata?.annotations?.['kubernetes.io/initial-events-list-blueprint'] ?? ''
    expect(decodeProtobuf(Buffer.from(blueprint, 'base64'))).toEqual({
      apiVersion: 'v1',
      kind: 'PodList',
      metadata: {},
    })
  })
})

function eventsIn(bytes: Buffer): { type: string; object: ApiObject }[] {
  if (bytes.length === 0) return []
  const end = 4 + bytes.readUInt32BE()
  const [type, extension] = [...readFields(bytes.subarray(4, end))].map(({ value }) => value as Uint8Array)
  const [raw] = [...readFields(extension!)].map(({ value }) => value as Uint8Array)
  const event = { type: Buffer.from(type!).toString(), object: decodeProtobuf(raw!) }
  return [event, ...eventsIn(bytes.subarray(end))]
}
