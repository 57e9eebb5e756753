/**
 * The fields of every kind, with their types and descriptions.
 *
 * Feeds three things: OpenAPI documents (`kubectl explain`, `apply`), the check for unknown fields, and the check that
 * values have the shape their field wants. Texts are parsed on first use, because most are never used.
 */
import type { ApiObject } from '#kit/api/objects.ts'
import type { Field, Schema } from '#kit/api/schemas/schema.ts'
import { schemaTexts } from '#kit/api/schemas/schema-texts.ts'
import { memoize } from '#kit/memoize.ts'

export type { Field, Schema }

export const OBJECT_META = 'io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta'

const parsed = new Map<string, Schema>()

/** @param name as in OpenAPI: "io.k8s.api.core.v1.Pod" */
export function schemaNamed(name: string): Schema | undefined {
  const known = parsed.get(name)
  if (known) return known
  const text = Object.hasOwn(schemaTexts, name) ? schemaTexts[name] : undefined
  if (text === undefined) return undefined
  const schema = JSON.parse(text) as Schema
  parsed.set(name, schema)
  return schema
}

/** "core.v1.Pod" for "io.k8s.api.core.v1.Pod". Names of other packages stay as they are. */
export const shortNameOf = memoize((schemaName) => schemaName.replace(/^io\.k8s\.api\./, ''))

/** @param path "spec.template.spec" */
export function valueAt(object: unknown, path: string): unknown {
  return path.split('.').reduce((at, field) => (at as Record<string, unknown> | null | undefined)?.[field], object)
}

/** The schema of an object, in its own version. */
export function schemaNameOfObject({ apiVersion = '', kind = '' }: ApiObject): string {
  const [version = '', group = ''] = apiVersion.split('/').reverse()
  return schemaNameOf({ group, version, kind })
}

/** Groups whose schemas live elsewhere than under their own name. */
const packageOfGroup: Readonly<Record<string, string>> = {
  '': 'io.k8s.api.core',
  'apiextensions.k8s.io': 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions',
  'apiregistration.k8s.io': 'io.k8s.kube-aggregator.pkg.apis.apiregistration',
  'meta.k8s.io': 'io.k8s.apimachinery.pkg.apis.meta',
  'metrics.k8s.io': 'io.k8s.metrics.pkg.apis.metrics',
}

/** "apps", "storage.k8s.io", "rbac.authorization.k8s.io" */
const OWN_GROUP = /^[^.]*(\.authorization|\.apiserver)?(\.k8s\.io)?$/

/** "io.k8s.api.apps.v1.Deployment" for a Deployment of apps/v1, "com.example.v1.Widget" for a custom kind. */
export function schemaNameOf({ group, version, kind }: { group: string; version: string; kind: string }): string {
  return `${packageOf(group)}.${version}.${kind}`
}

const packageOf = memoize((group) => {
  // "rbac.authorization.k8s.io" is in "io.k8s.api.rbac".
  const [short = ''] = group.split('.')
  const own = OWN_GROUP.test(group) ? `io.k8s.api.${short}` : group.split('.').reverse().join('.')
  return packageOfGroup[group] ?? own
})
