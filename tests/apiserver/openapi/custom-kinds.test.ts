/** Source: apiextensions-apiserver `pkg/controller/openapi/builder/builder.go` (buildKubeNative). */
import { expect, it } from 'vitest'
import { rowsOfDefinition } from '#apiserver/given/extensions/custom-resources/rows.ts'
import { openApiDocumentV2 } from '#apiserver/given/extensions/openapi/document-v2.ts'
import { schemaNamed } from '#apiserver/given/schemas/schemas.ts'
import { widgetDefinition } from '../testing/definitions.ts'

const WIDGET = 'com.example.v1.Widget'

it('a custom kind that accepts any field is a plain object in OpenAPI v2', () => {
  const openAPIV3Schema = { type: 'object', description: 'Anything.', 'x-kubernetes-preserve-unknown-fields': true }
  const rows = rowsOfDefinition(widgetDefinition(undefined, { schema: { openAPIV3Schema } }))
  expect(openApiDocumentV2(rows).definitions[WIDGET]).toEqual({
    type: 'object',
    'x-kubernetes-group-version-kind': [{ group: 'example.com', version: 'v1', kind: 'Widget' }],
  })
})

it.each(['apiVersion', 'kind', 'metadata'])('a custom kind describes %s as a built-in kind does', (field) => {
  const { description } = schemaNamed('io.k8s.api.core.v1.Secret')!.fields[field]!
  expect(description).toMatch(/^(APIVersion defines|Kind is a string|Standard object's metadata)/)
  const { definitions } = openApiDocumentV2(rowsOfDefinition(widgetDefinition()))
  expect(definitions[WIDGET]).toMatchObject({ properties: { [field]: { description } } })
})
