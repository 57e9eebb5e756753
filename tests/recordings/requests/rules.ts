/**
 * One request for each rule of upstream's validation, also for the rules about pairs of fields and about updates. A few
 * requests are just inside a rule, and must be accepted.
 *
 * A file in `rules/` is a list of groups. A group has a valid `object`, and changes of the part `at`: each change in
 * `create` is sent as a new object, and each one in `update` as an update of the stored object.
 */
import type { ApiObject } from '#kit/api/objects.ts'
import { type Change, withChange } from './changes.ts'

export interface RuleGroup {
  readonly object: ApiObject
  /** "spec.containers.0". Default: the whole object. */
  readonly at?: string
  readonly create?: readonly Change[]
  readonly update?: readonly Change[]
}

/** The steps of a scenario. Only the valid object is stored. */
export function ruleSteps({ object, at, create = [], update = [] }: RuleGroup, collection: string) {
  const inObject = (change: Change): Change =>
    Object.fromEntries(Object.entries(change).map(([path, value]) => [at ? `${at}.${path}` : path, value]))
  const creations = create.map(inObject).map((change) => ({
    name: `create ${JSON.stringify(change)}`,
    POST: `${collection}?dryRun=All`,
    body: withChange(object, change),
  }))
  const updates = update.map(inObject).map((change) => ({
    name: `update ${JSON.stringify(change)}`,
    PUT: `${collection}/${object.metadata?.name}?dryRun=All`,
    change,
  }))
  return [...creations, ...(updates.length > 0 ? [{ name: 'store', POST: collection, body: object }] : []), ...updates]
}
