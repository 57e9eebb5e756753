/** A new cluster has the roles and bindings of a real one, with the same rules. */
import { expect, it } from 'vitest'
import type { BindingObject, RoleObject } from '#apiserver/auth/role-objects.ts'
import { bootstrapObjects } from '#apiserver/given/bootstrap/roles.ts'
import { recording } from '../files.ts'

type RoleOrBinding = Partial<RoleObject & BindingObject> & { readonly kind?: string }

/** The recorded server had no controller that fills in aggregated roles. The order of rules has no effect. */
function contentOf({ metadata, aggregationRule, rules, roleRef, subjects }: RoleOrBinding) {
  const lines = (rules ?? []).map((rule) => JSON.stringify(Object.entries(rule).sort()))
  return { labels: metadata?.labels, aggregationRule, rules: aggregationRule ? [] : lines.sort(), roleRef, subjects }
}

const byName = (objects: readonly RoleOrBinding[]) =>
  Object.fromEntries(
    objects.map((one) => [`${one.kind} ${one.metadata?.namespace} ${one.metadata?.name}`, contentOf(one)]),
  )

it('has the default roles and bindings of a real API server', () => {
  const ours = bootstrapObjects()
    .map(({ resource, object }) => ({ ...object, kind: resource.kind }))
    .filter(({ metadata }) => !/^brain-and-muscle:|^system:aggregated-metrics-reader$/.test(metadata?.name ?? ''))
  expect(byName(ours)).toEqual(byName(recording<RoleOrBinding[]>('default-roles.json')))
})
