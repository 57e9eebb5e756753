/**
 * Roles and bindings. Step 2.11 evaluates them, and admission/escalation.ts checks who may write them.
 *
 * Source: kubernetes `pkg/apis/rbac/{v1/defaults.go,validation/validation.go}`, `pkg/registry/rbac`.
 */

import type { BindingObject, RoleObject } from '#apiserver/auth/role-objects.ts'
import type { Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { forbiddenField, goValue, immutable, invalidValue, notSupported, required } from '../validation/field-errors.ts'
import { goJson } from '../validation/go-json.ts'
import { type Draft, plainRow } from './row-parts.ts'

const GROUP = resources.roles.group
const SUBJECT_KINDS = ['ServiceAccount', 'User', 'Group']

export const rbacRows: readonly KindRow[] = [
  bindingRow(resources.clusterRoleBindings),
  roleRow(resources.clusterRoles),
  bindingRow(resources.roleBindings),
  roleRow(resources.roles),
]

function roleRow(resource: Resource): KindRow {
  return plainRow<RoleObject>(resource, {
    nameFormat: 'path-segment',
    allowCreateOnUpdate: true,
    applyDefaults(draft) {
      draft.rules ??= null
    },
    validate: ({ rules }) => (rules ?? []).flatMap((rule, i) => validateRule(rule, i, resource.namespaced)),
  })
}

type Rule = NonNullable<RoleObject['rules']>[number]

function validateRule(rule: Rule, index: number, namespaced: boolean): FieldError[] {
  const at = `rules[${index}]`
  const { verbs, apiGroups = [], resources: named = [], resourceNames = [], nonResourceURLs = [] } = rule
  const errors: FieldError[] = []
  if (!verbs?.length) errors.push(required(`${at}.verbs`))
  if (nonResourceURLs.length > 0) {
    const shown = goValue(nonResourceURLs)
    if (namespaced) {
      const why = 'namespaced rules cannot apply to non-resource URLs'
      errors.push(invalidValue(`${at}.nonResourceURLs`, shown, why))
    }
    if (apiGroups.length + named.length + resourceNames.length > 0) {
      const why = 'rules cannot apply to both regular resources and non-resource URLs'
      errors.push(invalidValue(`${at}.nonResourceURLs`, shown, why))
    }
    return errors
  }
  if (apiGroups.length === 0) {
    errors.push(required(`${at}.apiGroups`, 'resource rules must supply at least one api group'))
  }
  if (named.length === 0) {
    errors.push(required(`${at}.resources`, 'resource rules must supply at least one resource'))
  }
  return errors
}

function bindingRow(resource: Resource): KindRow {
  return plainRow<BindingObject>(resource, {
    nameFormat: 'path-segment',
    allowCreateOnUpdate: true,
    applyDefaults: applyBindingDefaults,
    validate: (binding) => validateBinding(binding, resource.namespaced),
    validateUpdate: validateBindingUpdate,
  })
}

function applyBindingDefaults(binding: BindingObject): void {
  if (binding.roleRef) binding.roleRef = { ...binding.roleRef, apiGroup: binding.roleRef.apiGroup || GROUP }
  if (!binding.subjects) return
  binding.subjects = binding.subjects.map((subject) =>
    subject.kind === 'ServiceAccount' || subject.apiGroup ? subject : { ...subject, apiGroup: GROUP },
  )
}

function validateBinding({ roleRef, subjects }: Draft<BindingObject>, namespaced: boolean): FieldError[] {
  const errors: FieldError[] = []
  const kinds = namespaced ? ['Role', 'ClusterRole'] : ['ClusterRole']
  if (roleRef?.apiGroup !== GROUP) errors.push(notSupported('roleRef.apiGroup', roleRef?.apiGroup, [GROUP]))
  if (!kinds.includes(roleRef?.kind ?? '')) errors.push(notSupported('roleRef.kind', roleRef?.kind, kinds))
  if (!roleRef?.name) errors.push(required('roleRef.name'))
  for (const [i, { kind, name, namespace }] of (subjects ?? []).entries()) {
    if (!name) errors.push(required(`subjects[${i}].name`))
    if (!SUBJECT_KINDS.includes(kind)) errors.push(notSupported(`subjects[${i}].kind`, kind, SUBJECT_KINDS))
    if (kind === 'ServiceAccount' && !namespace && !namespaced) errors.push(required(`subjects[${i}].namespace`))
    if ((kind === 'User' || kind === 'Group') && namespace) {
      errors.push(forbiddenField(`subjects[${i}].namespace`, `may not be set for ${kind}`))
    }
  }
  return errors
}

/** The role of a binding cannot be changed. Another role needs a new binding. */
function validateBindingUpdate({ roleRef }: BindingObject, old: Stored<BindingObject>): FieldError[] {
  return immutable('roleRef', roleRef, old.roleRef, (value) => goJson('rbac/v1.RoleRef', value))
}
