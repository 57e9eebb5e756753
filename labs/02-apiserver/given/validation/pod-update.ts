/**
 * The changes that are allowed in the spec of an existing pod: images, a shorter deadline, more tolerations. A pod with
 * scheduling gates may also be restricted to fewer nodes, because no scheduler has looked at it yet.
 *
 * Source: kubernetes `pkg/apis/core/validation/validation.go` (ValidatePodUpdate).
 */

import { isDeepStrictEqual } from 'node:util'
import { validateContainer, validatePodUpdate } from '#apiserver/validation/pod.ts'
import type { ApiObject, Container, Pod, PodSpec, Stored } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { duplicate, forbiddenField, goValue, invalidValue, notFoundValue } from './field-errors.ts'
import { withDiff } from './go-json.ts'

export function validatePodChanges(object: ApiObject, old: Stored<ApiObject>): readonly FieldError[] {
  const spec = (object as Pod).spec
  const before = (old as Stored<Pod>).spec
  if (!spec || !before) return []
  const lists = (['initContainers', 'containers'] as const).filter(
    (list) => (spec[list] ?? []).length !== (before[list] ?? []).length,
  )
  if (lists.length > 0) {
    return lists.map((list) => forbiddenField(`spec.${list}`, 'pod updates may not add or remove containers'))
  }
  const errors = [...deadlineErrors(spec, before), ...tolerationErrors(spec, before), ...gateErrors(spec, before)]
  const isGated = Boolean(before.schedulingGates?.length)
  if (isGated) errors.push(...placementErrors(spec, before))
  // Values that were already checked count as unchanged.
  const checked = ['schedulingGates', ...(isGated ? (['nodeSelector', 'affinity'] as const) : [])] as const
  const { ...rest } = spec
  for (const field of checked) {
    delete rest[field]
    if (before[field] !== undefined) Object.assign(rest, { [field]: before[field] })
  }
  const others = validatePodUpdate({ ...object, spec: rest }, old)
  return [...errors, ...others.map((error) => withDiff(error, 'core/v1.PodSpec', before, withoutAllowed(rest, before)))]
}

/** The new spec with the old values of the fields that may change. */
function withoutAllowed(spec: PodSpec, before: PodSpec): object {
  const [initContainers, containers] = (['initContainers', 'containers'] as const).map((list) =>
    spec[list]?.map((container, i) => ({ ...container, image: before[list]?.[i]?.image })),
  )
  const { activeDeadlineSeconds, tolerations } = before
  return { ...spec, initContainers, containers, activeDeadlineSeconds, tolerations }
}

function deadlineErrors({ activeDeadlineSeconds: now }: PodSpec, { activeDeadlineSeconds: before }: PodSpec) {
  const invalid = (shown: string, detail: string) => [invalidValue('spec.activeDeadlineSeconds', shown, detail)]
  if (before === undefined) return []
  if (now === undefined) return invalid('null', 'must not update from a positive integer to nil value')
  return now > before ? invalid(String(now), 'must be less than or equal to previous value') : []
}

function tolerationErrors({ tolerations: now = [] }: PodSpec, { tolerations: before = [] }: PodSpec): FieldError[] {
  const withoutTime = ({ tolerationSeconds: _, ...rest }: (typeof now)[number]) => rest
  const isKept = before.every((old) => now.some((one) => isDeepStrictEqual(withoutTime(one), withoutTime(old))))
  const detail = 'existing toleration can not be modified except its tolerationSeconds'
  return isKept ? [] : [forbiddenField('spec.tolerations', detail)]
}

function gateErrors({ schedulingGates: now = [] }: PodSpec, { schedulingGates: before = [] }: PodSpec): FieldError[] {
  return now.flatMap(({ name }, i) => {
    const detail = `only deletion is allowed, but found new scheduling gate '${name}'`
    return before.some((gate) => gate.name === name) ? [] : [forbiddenField(`spec.schedulingGates[${i}].name`, detail)]
  })
}

function placementErrors(spec: PodSpec, before: PodSpec): FieldError[] {
  const detail = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)'
  const { nodeSelector = {} } = spec
  const isNarrower = Object.entries(before.nodeSelector ?? {}).every(([key, value]) => nodeSelector[key] === value)
  return [
    ...(isNarrower ? [] : [invalidValue('spec.nodeSelector', goValue(spec.nodeSelector), detail)]),
    ...(narrowsAffinity(spec.affinity, before.affinity)
      ? []
      : [
          invalidValue(
            'spec.affinity',
            JSON.stringify(spec.affinity ?? null),
            'only additions are allowed (no mutations or deletions)',
          ),
        ]),
  ]
}

type Affinity = NonNullable<PodSpec['affinity']>

/** Each term for nodes may get more conditions. The preferences may change, and everything about other pods must stay. */
function narrowsAffinity(now: Affinity = {}, before: Affinity = {}): boolean {
  const [terms, old] = [now, before].map(
    ({ nodeAffinity }) => nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [],
  ) as [object[], object[]]
  const isNarrower = old.every((term, i) =>
    Object.entries(term).every(([field, conditions]) => {
      const kept = (terms[i] as Record<string, unknown[]> | undefined)?.[field]?.slice(0, conditions.length)
      return isDeepStrictEqual(kept, conditions)
    }),
  )
  const others = ({ nodeAffinity: _, ...rest }: Affinity) => rest
  return (
    isDeepStrictEqual(others(now), others(before)) && (old.length === 0 || (terms.length === old.length && isNarrower))
  )
}

/**
 * Ephemeral containers are for examining a running pod, not for changing it. So they have no ports, probes or resources, and they
 * cannot be changed later. All fields but these are forbidden: a new field of the API is not allowed by accident.
 */
const ALLOWED: readonly string[] = [
  'name',
  'image',
  'command',
  'args',
  'workingDir',
  'envFrom',
  'env',
  'volumeMounts',
  'volumeDevices',
  'terminationMessagePath',
  'terminationMessagePolicy',
  'imagePullPolicy',
  'securityContext',
  'stdin',
  'stdinOnce',
  'tty',
  'targetContainerName',
]

/** A new pod has none: it does not run yet. */
export function validateNewPod(object: ApiObject): readonly FieldError[] {
  const { ephemeralContainers = [] } = (object as Pod).spec ?? {}
  return ephemeralContainers.length > 0 ? [forbiddenField('spec.ephemeralContainers', 'cannot be set on create')] : []
}

export function validateEphemeralContainers(spec: PodSpec, path: string): FieldError[] {
  const { containers, initContainers = [], ephemeralContainers = [], volumes = [] } = spec
  const volumeNames = new Set(volumes.map(({ name }) => name))
  const targets = new Set([...initContainers, ...containers].map(({ name }) => name))
  const names = new Set(targets)
  return ephemeralContainers.flatMap((container, i) => {
    const at = `${path}[${i}]`
    const { name, targetContainerName: target } = container
    const isTaken = names.has(name)
    names.add(name)
    return [
      ...validateContainer(container as Container, at, volumeNames),
      ...(isTaken ? [duplicate(`${at}.name`, JSON.stringify(name))] : []),
      ...(target && !targets.has(target) ? [notFoundValue(`${at}.targetContainerName`, target)] : []),
      ...forbiddenFields(container as Container, at),
    ]
  })
}

function forbiddenFields(container: Container, at: string): FieldError[] {
  const detail = 'cannot be set for an Ephemeral Container'
  const fields = Object.entries(container)
    .filter(([field, value]) => !ALLOWED.includes(field) && !isEmpty(value))
    .map(([field]) => `${at}.${field}`)
  // A mount of a part of a volume cannot be undone while the pod runs.
  const mounts = (container.volumeMounts ?? []).flatMap((mount, i) =>
    (['subPath', 'subPathExpr'] as const)
      .filter((field) => mount[field])
      .map((field) => `${at}.volumeMounts[${i}].${field}`),
  )
  return [...fields, ...mounts].map((field) => forbiddenField(field, detail))
}

/** Existing ones must stay, and must not change. */
export function validateEphemeralContainersUpdate(spec: PodSpec, old: PodSpec, path: string): FieldError[] {
  return (old.ephemeralContainers ?? []).flatMap((before) => {
    const now = spec.ephemeralContainers?.find(({ name }) => name === before.name)
    if (isDeepStrictEqual(now, before)) return []
    const what = now ? 'changed' : 'removed'
    return [forbiddenField(path, `existing ephemeral containers ${JSON.stringify(before.name)} may not be ${what}\n`)]
  })
}

function isEmpty(value: unknown): boolean {
  return value === undefined || (typeof value === 'object' && value !== null && Object.keys(value).length === 0)
}
