/** Duplicate fields in a request's body. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { duplicateFields } from '#apiserver/given/encoding/duplicate-keys.ts'
import { type PlainServer, startPlainServer } from './testing/plain-server.ts'

describe('duplicateFields', () => {
  it.each([
    ['{"a": 1, "b": {"a": 1}, "c": [{"a": 1}, {"a": 2}]}', []],
    ['{"a": 1, "a": 2, "a": 3}', ['a']],
    ['{"spec": {"containers": [{}, {"image": "a", "name": "b", "image": "c"}]}}', ['spec.containers[1].image']],
    ['{"a\\"b": "x", "a\\"b": "y", "\\u0063": 1, "c" : 2}', ['a"b', 'c']],
    ['{"a": "\\\\", "b": "a\\":", "b": "{"}', ['b']],
    ['["a", "a"]', []],
  ])('%s', (json, expected) => {
    expect(duplicateFields(json)).toEqual(expected)
  })
})

describe('an object with duplicate fields', () => {
  let server: PlainServer
  beforeAll(async () => {
    server = await startPlainServer()
  })
  afterAll(() => server.stop())

  const create = (fieldValidation: string) =>
    fetch(`${server.url}/api/v1/namespaces/default/configmaps?dryRun=All&fieldValidation=${fieldValidation}`, {
      method: 'POST',
      headers: { Authorization: 'Bearer admin', 'Content-Type': 'application/json' },
      body: '{"metadata": {"name": "web"}, "data": {"color": "red", "color": "blue"}}',
    })

  it('is refused with Strict', async () => {
    const response = await create('Strict')
    expect(response.status).toBe(400)
    expect(await response.json()).toMatchObject({
      message:
        'ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: duplicate field "data.color"',
    })
  })

  it('causes a warning with Warn, and the last one counts', async () => {
    const response = await create('Warn')
    expect(response.headers.get('warning')).toBe('299 - "duplicate field \\"data.color\\""')
    expect(await response.json()).toMatchObject({ data: { color: 'blue' } })
  })

  it('is accepted with Ignore', async () => {
    const response = await create('Ignore')
    expect([response.status, response.headers.get('warning')]).toEqual([201, null])
  })

  /** The texts are those of kube-apiserver 1.32. */
  describe('in YAML', () => {
    const text = `apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data:
  "color": red
  size: '1'
  color: blue
data: {size: '2', 'size': '3'}
`
    const keys = ['line 8: key "size" already set in map', 'line 8: key "data" already set in map']
    const all = ['line 7: key "color" already set in map', ...keys]
    const send = async (method: string, type: string, path: string, fieldValidation: string, body = text) => {
      const query = `dryRun=All&fieldManager=m&fieldValidation=${fieldValidation}`
      const response = await fetch(`${server.url}/api/v1/namespaces/default/configmaps${path}?${query}`, {
        method,
        headers: { Authorization: 'Bearer admin', 'Content-Type': type },
        body,
      })
      const { message, data } = (await response.json()) as { message?: string; data?: object }
      return { status: response.status, warning: response.headers.get('warning'), message, data }
    }
    const apply = (validation: string, body?: string) =>
      send('PATCH', 'application/apply-patch+yaml', '/web', validation, body)
    const post = (validation: string) => send('POST', 'application/yaml', '', validation)
    const warning = all.map((key) => `299 - ${JSON.stringify(key)}`).join(', ')

    it('is refused with Strict', async () => {
      const errors = `yaml: unmarshal errors:\n  ${all.join('\n  ')}`
      expect(await apply('Strict')).toMatchObject({
        status: 400,
        message: `error strict decoding YAML: error converting YAML to JSON: ${errors}`,
      })
      expect(await post('Strict')).toMatchObject({
        status: 400,
        message: `ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: ${errors}`,
      })
      const json = '{"apiVersion": "v1", "kind": "ConfigMap", "data": {"a": "1", "a": "2"}}'
      expect((await apply('Strict', json)).message).toContain('line 1: key "a" already set in map')
    })

    it('causes warnings with Warn, and none with Ignore; the last one counts', async () => {
      const data = { size: '3' }
      expect(await apply('Warn')).toMatchObject({ status: 201, warning, data })
      expect(await post('Warn')).toMatchObject({ status: 201, warning, data })
      expect(await apply('Ignore')).toMatchObject({ status: 201, warning: null, data })
    })
  })
})
