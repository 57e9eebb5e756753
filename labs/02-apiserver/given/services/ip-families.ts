/**
 * Chooses the address families of a Service: `ipFamilyPolicy` says how many, and `ipFamilies` which, the first one
 * first.
 *
 * With one family in the cluster, `PreferDualStack` gives one address, and requests for the other family are refused.
 * There is one exception: a headless Service without a selector gets no address and no endpoints from the cluster, so
 * it may name any family.
 *
 * A Service keeps its families until somebody changes its policy, its families or its addresses, also if the cluster
 * gets another family.
 *
 * Source: kubernetes `pkg/registry/core/service/storage/alloc.go` (initIPFamilyFields).
 */
import { isDeepStrictEqual } from 'node:util'
import { familyOf, type IpFamily } from '#kit/api/ip-address.ts'
import type { ServiceSpec } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { goValue, invalidValue } from '../validation/field-errors.ts'
import { validateClusterIps } from '../validation/service.ts'

/**
 * Changes `spec`, unless there are errors.
 *
 * @param before of the Service that is updated
 * @param configured the families of this cluster, the default one first
 */
export function chooseFamilies(
  spec: ServiceSpec,
  before: ServiceSpec | undefined,
  configured: readonly IpFamily[],
): readonly FieldError[] {
  if (spec.type === 'ExternalName' || keepsPreference(spec, before)) return []
  spec.ipFamilyPolicy ??= before?.ipFamilyPolicy ?? (isWithoutCluster(spec) ? 'RequireDualStack' : 'SingleStack')
  const malformed = validateClusterIps(spec, before)
  if (malformed.length > 0) return malformed

  const misfits = fitToPolicy(spec, before)
  const { clusterIPs = [], ipFamilies = [] } = spec
  const families = [...ipFamilies]
  for (const [i, ip] of clusterIPs.entries()) {
    if (ip === 'None' || i < families.length) continue
    const family = familyOf(ip)
    if (configured.includes(family)) families.push(family)
    else
      misfits.push(
        invalidValue(`spec.clusterIPs[${i}]`, goValue(clusterIPs), `${family} is not configured on this cluster`),
      )
  }
  const errors = misfits.length > 0 || isWithoutCluster(spec) ? misfits : missingFamilies(spec, families, configured)
  if (errors.length > 0) return errors

  const [first = configured[0] ?? 'IPv4'] = families
  const second = first === 'IPv4' ? 'IPv6' : 'IPv4'
  const hasSecond = configured.includes(second) || isWithoutCluster(spec) || families.length > 1
  spec.ipFamilies = spec.ipFamilyPolicy !== 'SingleStack' && hasSecond ? [first, second] : [first]
  return []
}

/** Whether the cluster gives this Service neither an address nor endpoints. */
function isWithoutCluster({ clusterIP, selector }: ServiceSpec): boolean {
  return clusterIP === 'None' && Object.keys(selector ?? {}).length === 0
}

function keepsPreference(spec: ServiceSpec, before: ServiceSpec | undefined): boolean {
  const fields = ['type', 'ipFamilyPolicy', 'clusterIPs', 'ipFamilies'] as const
  return (
    spec.ipFamilyPolicy === 'PreferDualStack' && fields.every((name) => isDeepStrictEqual(spec[name], before?.[name]))
  )
}

/**
 * An update that changes only the policy of a Service to SingleStack also releases its second address. An update that
 * removes the address must change the policy, too.
 */
function fitToPolicy(spec: ServiceSpec, before: ServiceSpec | undefined): FieldError[] {
  const errors: FieldError[] = []
  const refuse = (problem: string) =>
    errors.push(invalidValue('spec.ipFamilyPolicy', goValue(spec.ipFamilyPolicy), problem))
  const lists = { clusterIPs: ['cluster IP', 'cluster IPs'], ipFamilies: ['IP family', 'IP families'] } as const
  for (const field of ['clusterIPs', 'ipFamilies'] as const) {
    const [one, several] = lists[field]
    const [values = [], old = []] = [spec[field], before?.[field]]
    if (spec.ipFamilyPolicy !== 'SingleStack') {
      if (values.length > 0 && values.length < old.length)
        refuse(`must be 'SingleStack' to release the secondary ${one}`)
    } else if (values.length > 1) {
      if (isDeepStrictEqual(values, old)) spec[field] = values.slice(0, 1)
      else refuse(`must be 'RequireDualStack' or 'PreferDualStack' when multiple ${several} are specified`)
    }
  }
  return errors
}

function missingFamilies(
  { ipFamilyPolicy }: ServiceSpec,
  families: readonly string[],
  configured: readonly string[],
): readonly FieldError[] {
  const errors: FieldError[] = []
  if (ipFamilyPolicy === 'RequireDualStack' && configured.length < 2) {
    const problem = 'this cluster is not configured for dual-stack services'
    errors.push(invalidValue('spec.ipFamilyPolicy', goValue(ipFamilyPolicy), problem))
  }
  for (const [i, family] of families.entries()) {
    if (!configured.includes(family)) {
      errors.push(invalidValue(`spec.ipFamilies[${i}]`, goValue(family), 'not configured on this cluster'))
    }
  }
  return errors
}
