/** All built-in kinds, and the extensions that need no network. */
import type { Extension } from '#apiserver/given/extension.ts'
import { apiServiceRow } from '#apiserver/given/extensions/aggregation/kinds.ts'
import { customResources } from '#apiserver/given/extensions/custom-resources/extension.ts'
import { dynamicAdmission } from '#apiserver/given/extensions/dynamic-admission/extension.ts'
import { metricsRows } from '#apiserver/given/extensions/usage/extension.ts'
import { withKindsOf } from '#apiserver/given/kinds/registry.ts'
import type { Resource } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'

export const extensions: readonly Extension[] = [{ kinds: [apiServiceRow] }, customResources, dynamicAdmission]

/** In discovery order. */
export const kindRows = withKindsOf(extensions)
/** With the metrics, which upstream serves in an extension server. */
export const servedRows = withKindsOf([...extensions, { kinds: metricsRows }])

export const rowOf = (resource: Resource): KindRow => kindRows.find((row) => row.resource === resource)!
