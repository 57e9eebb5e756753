/**
 * The template of a StatefulSet is not yet a whole pod: the controller adds a host name, and a volume for each claim. So
 * validation looks at the template as it will be then.
 *
 * Source: kubernetes `pkg/apis/apps/validation/validation.go` (ValidateStatefulSetSpec).
 */
import { validateSelectorAndTemplate } from '#apiserver/validation/template.ts'
import type { ApiObject, StatefulSet } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'

export function validateStatefulSet(set: ApiObject): FieldError[] {
  const { spec } = withTemplateOfPods(set) as StatefulSet
  return validateSelectorAndTemplate(spec?.selector, spec?.template, 'Always')
}

/** Returns other kinds as they are. */
export function withTemplateOfPods(object: ApiObject): ApiObject {
  const { kind, apiVersion, spec } = object as StatefulSet
  if (kind !== 'StatefulSet' || apiVersion !== 'apps/v1' || !spec?.template?.spec) return object
  const { hostname: _hostname, subdomain: _subdomain, volumes: own = [], ...others } = spec.template.spec
  const claims = new Set(spec.volumeClaimTemplates?.map(({ metadata }) => metadata?.name ?? ''))
  const volumes = [
    ...[...claims].map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
    ...own.filter(({ name }) => !claims.has(name)),
  ]
  return { ...object, spec: { ...spec, template: { ...spec.template, spec: { ...others, volumes } } } }
}
