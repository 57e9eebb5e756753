/** CustomResourceDefinitions for tests. */

import type { Schema } from '#apiserver/given/extensions/custom-resources/schema.ts'
import type { CustomResourceDefinition } from '#kit/api/objects.ts'
import type { InMemoryHandler } from './handler-in-memory.ts'

export const DEFINITIONS = 'apiextensions.k8s.io/v1/customresourcedefinitions'

type Spec = CustomResourceDefinition['spec']
type Version = Spec['versions'][number]

/** The kind Widget of example.com/v1, whose spec has this schema. */
export function widgetDefinition(
  spec: Schema = ANYTHING,
  version: Partial<Version> = {},
  more: Partial<Spec> = {},
): CustomResourceDefinition {
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec, status: ANYTHING } } } as Version['schema']
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'widgets.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'widgets', kind: 'Widget', shortNames: ['wd'] },
      versions: [{ name: 'v1', served: true, storage: true, schema, ...version }],
      ...more,
    },
  }
}

const ANYTHING: Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }

/** Creates a definition, and waits until its kind is served. */
export async function define(handler: InMemoryHandler, definition: CustomResourceDefinition): Promise<void> {
  const { code, object } = await handler.send('POST', DEFINITIONS, definition)
  if (code !== 201) throw new Error(String(object.message))
  await handler.seen(`${DEFINITIONS}/${definition.metadata?.name}`, isEstablished)
}

export function isEstablished(object: object): boolean {
  const { conditions = [] } = (object as CustomResourceDefinition).status ?? {}
  return conditions.some(({ type, status }) => type === 'Established' && status === 'True')
}
