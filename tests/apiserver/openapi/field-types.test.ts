/** Field types for managed fields, compared with a real server's OpenAPI documents. */
import { describe, expect, it } from 'vitest'
import { componentSchemas } from '#apiserver/given/extensions/openapi/component-schemas.ts'
import { fieldsOfKind } from '#apiserver/given/schemas/field-types.ts'
import { recording } from '../../recordings/files.ts'

type Properties = Readonly<Record<string, Readonly<Record<string, unknown>>>>
interface Document {
  readonly components: { readonly schemas: Readonly<Record<string, { readonly properties?: Properties }>> }
}

/** "atomic" is left out, since a list of which nothing is said is just that. */
function ownership(property: Readonly<Record<string, unknown>>) {
  const { 'x-kubernetes-list-type': list, 'x-kubernetes-list-map-keys': keys, 'x-kubernetes-map-type': map } = property
  return { ...(list !== 'atomic' && list !== undefined && { list, keys }), ...(map !== undefined && { map }) }
}

describe('the documents', () => {
  it.each(['api/v1', 'apis/apps/v1', 'apis/batch/v1', 'apis/networking.k8s.io/v1'])(
    'describe each field as those of a real server do: %s',
    (name) => {
      const { schemas } = recording<Record<string, Document>>('openapi-v3.json')[name]!.components
      const ours = componentSchemas(Object.keys(schemas)) as typeof schemas
      const missing: string[] = []
      for (const [schema, { properties = {} }] of Object.entries(schemas)) {
        for (const [field, property] of Object.entries(properties)) {
          const own = ours[schema]?.properties?.[field]
          if (own) expect({ schema, field, ...ownership(own) }).toEqual({ schema, field, ...ownership(property) })
          else missing.push(`${schema}.${field}`)
        }
      }
      expect(missing).toEqual([])
    },
  )
})

describe('the fields of a kind', () => {
  it('exist only for known kinds', () => {
    expect(fieldsOfKind({ group: 'example.com', version: 'v1', kind: 'Thing' })).toBeUndefined()
  })

  it('begin with the fields of every object', () => {
    const { empty } = fieldsOfKind({ group: 'apps', version: 'v1', kind: 'Deployment' })!
    const metadata = {}
    expect(empty).toEqual({
      metadata,
      spec: { strategy: {}, template: { metadata, spec: { containers: [] } } },
      status: {},
    })
  })
})
