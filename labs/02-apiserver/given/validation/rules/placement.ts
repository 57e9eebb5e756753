/**
 * What a pod says about its node: affinity, tolerations, topology spread, gates. Source: kubernetes
 * `pkg/apis/core/validation/validation.go`.
 */
import type { LabelSelector, PodSpec } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import {
  all,
  dnsLabel,
  dnsSubdomain,
  each,
  type FieldCheck,
  type FieldChecks,
  isMissing,
  labels,
  labelValue,
  needed,
  numberThat,
  qualifiedName,
  repeatedItems,
  requiredWordOf,
  wordOf,
} from '../checks.ts'
import { duplicate, forbiddenField, invalidValue, notSupported } from '../field-errors.ts'
import { labelKey } from './selectors.ts'

const weight = numberThat((value) => value >= 1 && value <= 100, 'must be in the range 1-100')
const positive = numberThat((value) => value > 0, 'must be greater than zero')
const topologyKey = all(needed('can not be empty'), labelKey)

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute']
const effect: FieldCheck = (value, path, { tolerationSeconds }) => [
  ...(tolerationSeconds !== undefined && value !== 'NoExecute'
    ? [invalidValue(path, JSON.stringify(value ?? ''), "effect must be 'NoExecute' when `tolerationSeconds` is set")]
    : []),
  ...wordOf(EFFECTS)(value, path, {}),
]

/** Errors about the value are shown at the operator, too. */
const tolerationOperator: FieldCheck = (operator, path, { key, value }) => {
  const errors: FieldError[] = []
  if (!key && operator !== 'Exists') {
    const detail = 'operator must be Exists when `key` is empty, which means "match all values and all keys"'
    errors.push(invalidValue(path, JSON.stringify(operator ?? ''), detail))
  }
  if (operator === undefined || operator === 'Equal') errors.push(...labelValue(value, path, {}))
  else if (operator !== 'Exists') errors.push(notSupported(path, operator as string, ['Equal', 'Exists']))
  else if (value)
    errors.push(invalidValue(path, JSON.stringify(value), "value must be empty when `operator` is 'Exists'"))
  return errors
}

/** Upstream shows the error at the earlier of two equal constraints. */
const constraints: FieldCheck = (value, path) => {
  const items = (value as PodSpec['topologySpreadConstraints']) ?? []
  const pairs = items.map((item) => `{${item.topologyKey}, ${item.whenUnsatisfiable}}`)
  const last = new Map(pairs.map((pair, i) => [pair, i]))
  return pairs.flatMap((pair, i) =>
    last.get(pair) === i ? [] : [duplicate(`${path}[${i}].{topologyKey, whenUnsatisfiable}`, JSON.stringify(pair))],
  )
}

const onlyWithDoNotSchedule: FieldCheck = (value, path, { whenUnsatisfiable = '' }) =>
  value === undefined || whenUnsatisfiable === 'DoNotSchedule'
    ? []
    : [
        invalidValue(
          path,
          String(value),
          `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${whenUnsatisfiable}`,
        ),
      ]

/** Keys of the pod's own labels, which are added to the `labelSelector`. */
const addedKeys: FieldCheck = (value, path, part) =>
  isMissing(value) || part.labelSelector
    ? each(labelKey)(value, path, part)
    : [forbiddenField(path, 'must not be specified when labelSelector is not set')]

function keysInBoth(value: unknown, path: string, others: readonly string[], field: string): readonly FieldError[] {
  const taken = new Set<unknown>(others)
  return each((key, at) =>
    taken.has(key) ? [invalidValue(at, JSON.stringify(key), `exists in both matchLabelKeys and ${field}`)] : [],
  )(value, path, {})
}

/** A new pod has got one requirement for each of these keys. Another one for the same key is a mistake. */
const notInSelector: FieldCheck = (_value, path, { labelSelector, matchLabelKeys }) => {
  const { matchLabels = {}, matchExpressions = [] } = (labelSelector ?? {}) as LabelSelector
  const keys = [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)]
  const repeated = repeatedItems(keys, (key) => key).map(([, key]) => key)
  return keysInBoth(matchLabelKeys, path, repeated, 'labelSelector')
}

const notMismatched: FieldCheck = (value, path, { mismatchLabelKeys = [] }) =>
  keysInBoth(value, path, mismatchLabelKeys as string[], 'mismatchLabelKeys')

/** Upstream shows the field in the singular. */
const namespaces: FieldCheck = (value, path) =>
  ((value ?? []) as string[]).flatMap((name) => dnsLabel(name, path.slice(0, -1), {}))

const gates: FieldCheck = (value, path) => {
  const names = ((value as PodSpec['schedulingGates']) ?? []).map(({ name }) => name)
  return [
    ...each(labelKey)(names, path, {}),
    ...repeatedItems(names, (name) => name).map(([i, name]) => duplicate(`${path}[${i}]`, JSON.stringify(name))),
  ]
}

export const placementChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.PodSpec': {
    nodeName: dnsSubdomain,
    nodeSelector: labels,
    topologySpreadConstraints: constraints,
    schedulingGates: gates,
    priorityClassName: dnsSubdomain,
    preemptionPolicy: wordOf(['PreemptLowerPriority', 'Never']),
  },
  'core.v1.PreferredSchedulingTerm': { weight },
  'core.v1.WeightedPodAffinityTerm': { weight },
  'core.v1.PodAffinityTerm': {
    topologyKey,
    namespaces,
    matchLabelKeys: all(addedKeys, notMismatched),
    mismatchLabelKeys: addedKeys,
    '': notInSelector,
  },
  'core.v1.Toleration': { key: qualifiedName, operator: tolerationOperator, effect },
  'core.v1.TopologySpreadConstraint': {
    maxSkew: positive,
    topologyKey: needed('can not be empty'),
    whenUnsatisfiable: requiredWordOf(['DoNotSchedule', 'ScheduleAnyway']),
    minDomains: all(positive, onlyWithDoNotSchedule),
    matchLabelKeys: addedKeys,
    '': notInSelector,
  },
}
