/** The kinds of the small API server. Their fields, defaults and columns are those of the big one. */
import { SMALL_RESOURCES, SMALL_SUBRESOURCES } from '#kit/api/small-resources.ts'
import type { KindRow, Verb } from '#kit/contracts/kinds.ts'
import { withKindsOf } from '../kinds/registry.ts'

const VERBS: readonly Verb[] = ['create', 'delete', 'get', 'list', 'patch', 'update', 'watch']

export const SMALL_KINDS: readonly KindRow[] = withKindsOf([])
  .filter(({ resource }) => SMALL_RESOURCES.includes(resource))
  .map((row) => ({
    ...row,
    verbs: VERBS,
    subresources: row.subresources.filter(({ name }) => SMALL_SUBRESOURCES.includes(name)),
  }))
