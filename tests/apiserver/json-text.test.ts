import { describe, expect, it } from 'vitest'
import {
  asSent,
  jsonPieces,
  jsonText,
  knownStoredText,
  rememberStoredText,
} from '#apiserver/given/encoding/json-text.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'

const web: ApiObject = { kind: 'Pod', apiVersion: 'v1', metadata: { name: 'web' } }
const inAnotherOrder: ApiObject = { apiVersion: 'v1', metadata: { name: 'old' }, kind: 'Pod' }
const podList = (...items: ApiObject[]): ApiObject => ({ kind: 'PodList', apiVersion: 'v1', metadata: {}, items })

function sent(answer: ApiObject): unknown {
  return JSON.parse([...jsonPieces(answer)].join(''))
}

describe('JSON of a list', () => {
  it('has apiVersion and kind only in the list, and not in its items (as in apimachinery)', () => {
    const items = [{ metadata: { name: 'web' } }, { metadata: { name: 'old' } }]
    expect(sent(podList(web, inAnotherOrder))).toEqual({ kind: 'PodList', apiVersion: 'v1', metadata: {}, items })
    expect(asSent(podList(web, inAnotherOrder))).toEqual(sent(podList(web, inAnotherOrder)))
    expect(sent(podList())).toEqual(podList())
  })

  it('has the data of a ControllerRevision as Go writes it, because its controller compares the text', () => {
    const metadata = { name: 'db-1', uid: 'u', creationTimestamp: '', resourceVersion: '7' }
    const revision = { kind: 'ControllerRevision', apiVersion: 'apps/v1', metadata, data: { args: ['a && b <c>'] } }
    const stored = JSON.stringify({ ...revision, metadata: { ...metadata, resourceVersion: undefined } })
    const escaped = '"data":{"args":["a \\u0026\\u0026 b \\u003cc\\u003e"]}'
    expect(jsonText(revision)).toContain(escaped)
    expect(jsonText(rememberStoredText({ ...revision }, stored))).toContain(escaped)
  })

  it('serialises each object only once', () => {
    let serialised = 0
    const counted = { ...web, toJSON: () => ({ ...web, spec: { serialised: ++serialised } }) } as ApiObject
    expect(JSON.parse(jsonText(counted))).toMatchObject({ kind: 'Pod', spec: { serialised: 1 } })
    expect(sent(podList(counted, counted))).toMatchObject({ items: [{ spec: { serialised: 1 } }, {}] })
    expect(serialised).toBe(1)
  })

  it('does not change lists of metadata and of custom resources, single objects and tables', () => {
    const widgets = {
      kind: 'WidgetList',
      apiVersion: 'example.com/v1',
      metadata: {},
      items: [{ ...web, kind: 'Widget' }],
    }
    const metadata = { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata: { name: 'web' } }
    const list = { kind: 'PartialObjectMetadataList', apiVersion: 'meta.k8s.io/v1', metadata: {}, items: [metadata] }
    const table = { kind: 'Table', apiVersion: 'meta.k8s.io/v1', rows: [{ cells: [], object: metadata }] }
    for (const answer of [list, widgets, web, table] as unknown as ApiObject[]) {
      expect(sent(answer)).toEqual(answer)
      expect(asSent(answer)).toBe(answer)
    }
  })
})

describe('The text of a stored object', () => {
  const versioned = (text: string, resourceVersion = '7'): Stored<ApiObject> => {
    const object = JSON.parse(text) as Stored<ApiObject>
    object.metadata.resourceVersion = resourceVersion
    return object
  }
  const stored = JSON.stringify({ ...web, spec: { text: '"metadata":{' } })

  it('is the stored text with the resourceVersion added', () => {
    const object = rememberStoredText(versioned(stored), stored)
    expect(JSON.parse(jsonText(object))).toEqual(object)
    expect(jsonText(object)).toContain('"resourceVersion":"7"')
    expect(knownStoredText(object)).toBe(stored)
  })

  it('is serialised again if the resourceVersion cannot be added to the stored text', () => {
    const others: [string, string?][] = [
      [JSON.stringify(inAnotherOrder)],
      [JSON.stringify({ ...web, metadata: {} })],
      ['{"kind":"Po\\"d","apiVersion":"v1","metadata":{"name":"web"}}'],
      [stored, '"'],
    ]
    for (const [text, version] of others) {
      const object = rememberStoredText(versioned(text, version), text)
      expect(JSON.parse(jsonText(object))).toEqual(object)
      expect(knownStoredText(object)).toBeUndefined()
    }
  })

  it('is stored without the resourceVersion, also if that is the first field', () => {
    const object = { kind: 'Pod', apiVersion: 'v1', metadata: { resourceVersion: '7', name: 'web' } }
    jsonText(object)
    expect(knownStoredText(object)).toBe(JSON.stringify(web))
  })
})
