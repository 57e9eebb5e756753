/** Several versions of a custom kind, its scale, its selectable fields, and its documents. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { compareVersions, rowsOfDefinition } from '#apiserver/given/extensions/custom-resources/rows.ts'
import { openApiIndex } from '#apiserver/given/extensions/openapi/document.ts'
import type { CustomResourceDefinition } from '#kit/api/objects.ts'
import { DEFINITIONS, define, widgetDefinition } from '../testing/definitions.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'

const V1 = 'example.com/v1/namespaces/default/widgets'
const BETA = 'example.com/v1beta1/namespaces/default/widgets'

it('prefers stable versions, then newer ones', () => {
  const order = ['v10', 'v2', 'v1', 'v11beta2', 'v10beta3', 'v3beta1', 'v12alpha1', 'foo1', 'foo10']
  expect([...order].sort().toSorted(compareVersions)).toEqual(order)
})

it.each(['None', 'Webhook'])('has an OpenAPI document for each version, whose hash changes with it: %s', (strategy) => {
  const webhook = { clientConfig: { url: 'https://example.com' }, conversionReviewVersions: ['v1'] }
  const pathsWith = (type: string) => {
    const { spec, ...definition } = widgetDefinition({ type: 'object', properties: { size: { type } } })
    const versions = ['v1', 'v2'].map((name) => ({ ...spec.versions[0]!, name, storage: name === 'v1' }))
    const changed = { ...definition, spec: { ...spec, versions, conversion: { strategy, webhook } } }
    return openApiIndex(rowsOfDefinition(changed)).paths
  }
  const before = pathsWith('string')
  const after = pathsWith('integer')
  expect(Object.keys(before).sort()).toEqual(['apis/example.com/v1', 'apis/example.com/v2'])
  expect(pathsWith('string')).toEqual(before)
  expect(after['apis/example.com/v2']).not.toEqual(before['apis/example.com/v2'])
})

describe('a custom kind', () => {
  let handler: InMemoryHandler
  beforeAll(async () => {
    handler = await startHandler()
    await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
    const definition = widgetDefinition(undefined, {
      selectableFields: [{ jsonPath: '.spec.color' }],
      subresources: {
        status: {},
        scale: {
          specReplicasPath: '.spec.size',
          statusReplicasPath: '.status.size',
          labelSelectorPath: '.status.selector',
        },
      },
    })
    const [v1] = definition.spec.versions
    const versions = [v1!, { ...v1!, name: 'v1beta1', storage: false }]
    await define(handler, { ...definition, spec: { ...definition.spec, versions } })
    await handler.send('POST', BETA, { metadata: { name: 'a' }, spec: { size: 2, color: 'red' } })
    await handler.send('POST', V1, { metadata: { name: 'b' }, spec: { size: 1, color: 'blue' } })
  })
  afterAll(() => handler.stop())

  it('shows every object in each version', async () => {
    expect((await handler.send('GET', `${V1}/a`)).object).toMatchObject({
      apiVersion: 'example.com/v1',
      spec: { size: 2 },
    })
    expect((await handler.send('GET', `${BETA}/b`)).object.apiVersion).toBe('example.com/v1beta1')
    const patched = await handler.send('PATCH', `${BETA}/b`, { spec: { size: 3 } })
    expect(patched.object).toMatchObject({ apiVersion: 'example.com/v1beta1', spec: { size: 3, color: 'blue' } })
  })

  it('remembers every version in which objects may be stored', async () => {
    const path = `${DEFINITIONS}/widgets.example.com`
    const { object } = await handler.send('GET', path)
    const { spec } = object as unknown as CustomResourceDefinition
    const versions = spec.versions.map((version) => ({ ...version, storage: version.name === 'v1beta1' }))
    const changed = await handler.send('PATCH', path, { spec: { versions } })
    expect(changed.object).toMatchObject({ status: { storedVersions: ['v1', 'v1beta1'] } })
    const without = await handler.send('PATCH', path, { spec: { versions: [versions[1]] } })
    expect(without.object.message).toContain(
      'status.storedVersions[0]: Invalid value: "v1": must appear in spec.versions',
    )
    expect((await handler.send('GET', `${V1}/a`)).object.apiVersion).toBe('example.com/v1')
  })

  it('is scaled by the paths of its definition', async () => {
    await handler.send('PATCH', `${V1}/a/status`, { status: { size: 1, selector: 'app=a' } })
    expect((await handler.send('GET', `${V1}/a/scale`)).object).toMatchObject({
      kind: 'Scale',
      spec: { replicas: 2 },
      status: { replicas: 1, selector: 'app=a' },
    })
    await handler.send('PATCH', `${V1}/a/scale`, { spec: { replicas: 5 } })
    expect((await handler.send('GET', `${V1}/a`)).object).toMatchObject({
      spec: { size: 5, color: 'red' },
      status: { size: 1 },
    })
  })

  it('takes any value from an apply in a field that its schema does not know', async () => {
    const head = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'loose' } }
    for (const value of ['red', 7, ['a', 'a'], { deep: 'x' }]) {
      const path = `${V1}/loose?fieldManager=m&force=true`
      const { object } = await handler.send('APPLY', path, { ...head, spec: { unknown: value } })
      expect(object.spec).toEqual({ unknown: value })
    }
    await handler.remove(`${V1}/loose`)
  })

  it('is selected by the fields of its definition', async () => {
    const { object } = await handler.send('GET', `${V1}?fieldSelector=spec.color=red`)
    expect((object.items as { metadata: object }[]).map(({ metadata }) => metadata)).toMatchObject([{ name: 'a' }])
    expect((await handler.send('GET', `${V1}?fieldSelector=spec.size=1`)).code).toBe(400)
  })
})
