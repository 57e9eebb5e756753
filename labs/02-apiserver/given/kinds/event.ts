/**
 * Events exist in two API groups: the older form in the core group, and the newer one in events.k8s.io. Both are stored
 * in the older form, so clients of either group see all Events.
 *
 * Events of the newer group need more fields. Both are checked in their stored form.
 *
 * Source: kubernetes `pkg/apis/events/v1/conversion.go`, `pkg/apis/core/v1/conversion.go` (field labels),
 * `pkg/apis/core/validation/events.go` (legacyValidateEvent, ValidateEventCreate, ValidateEventUpdate).
 */

import type { ApiObject, CoreEvent, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { immutable, invalidValue, required } from '../validation/field-errors.ts'
import { plainRow } from './row-parts.ts'

/** [in the core group, in events.k8s.io]: same meaning, other name. */
const RENAMED = [
  ['involvedObject', 'regarding'],
  ['message', 'note'],
  ['source', 'deprecatedSource'],
  ['firstTimestamp', 'deprecatedFirstTimestamp'],
  ['lastTimestamp', 'deprecatedLastTimestamp'],
  ['count', 'deprecatedCount'],
  ['reportingComponent', 'reportingController'],
] as const

const shared = { ttlSeconds: 3600, defaultPropagation: 'Unsupported', allowCreateOnUpdate: true } as const

export const eventRows: readonly KindRow[] = [
  plainRow<CoreEvent>(resources.coreEvents, {
    ...shared,
    applyDefaults: (event) => applyEventDefaults(event as ApiObject & CoreEvent),
    validate: validateCoreEvent,
    selectableFields: coreEventFields,
  }),
  plainRow<CoreEvent>(resources.events, {
    ...shared,
    conversion: { toStorage: eventToStorage, fromStorage: eventFromStorage },
    applyDefaults: (event) => applyEventDefaults(event as ApiObject & CoreEvent),
    validate: validateEvent,
    validateUpdate: validateEventUpdate,
    selectableFields: eventFields,
  }),
]

/** Missing times are returned as null, because upstream's clients expect the fields. */
function applyEventDefaults(draft: ApiObject): void {
  draft.reportingComponent ??= ''
  draft.reportingInstance ??= ''
  draft.source ??= {}
  for (const time of ['firstTimestamp', 'lastTimestamp', 'eventTime']) draft[time] ??= null
}

export function eventToStorage(object: ApiObject): ApiObject {
  const renamed = rename(
    object,
    RENAMED.map(([core, newer]) => [newer, core]),
  )
  return { ...renamed, apiVersion: 'v1', involvedObject: renamed.involvedObject ?? {} }
}

function eventFromStorage(object: ApiObject): ApiObject {
  return { ...rename(object, RENAMED), apiVersion: 'events.k8s.io/v1' }
}

function rename(object: ApiObject, pairs: readonly (readonly [string, string])[]): ApiObject {
  const names = new Map(pairs)
  return Object.fromEntries(Object.entries(object).map(([field, value]) => [names.get(field) ?? field, value]))
}

function coreEventFields(event: CoreEvent): Record<string, string> {
  const { involvedObject, reason, reportingComponent, source, type } = event
  return {
    ...objectFields('involvedObject', involvedObject),
    reason: reason ?? '',
    reportingComponent: reportingComponent ?? '',
    source: source?.component ?? reportingComponent ?? '',
    type: type ?? '',
  }
}

/** Selected while stored, so the names of the newer form lead to the fields of the older. */
function eventFields({ involvedObject, reason, reportingComponent, type }: CoreEvent): Record<string, string> {
  return {
    ...objectFields('regarding', involvedObject),
    reason: reason ?? '',
    reportingController: reportingComponent ?? '',
    type: type ?? '',
  }
}

function objectFields(prefix: string, object: Partial<CoreEvent['involvedObject']> = {}): Record<string, string> {
  const fields = ['kind', 'namespace', 'name', 'uid', 'apiVersion', 'resourceVersion', 'fieldPath'] as const
  return Object.fromEntries(fields.map((field) => [`${prefix}.${field}`, object[field] ?? '']))
}

const MAX_CHARACTERS = 128
const MAX_OF_A_NOTE = 1024

/** An event is where its object is; events about cluster-scoped objects are in "default". */
function validateCoreEvent(event: CoreEvent): readonly FieldError[] {
  const place = event.involvedObject?.namespace ?? ''
  const namespace = event.metadata?.namespace ?? ''
  const isThere = place === '' ? namespace === 'default' || namespace === '' : place === namespace
  const errors = isThere
    ? []
    : [invalidValue('involvedObject.namespace', JSON.stringify(place), 'does not match event.namespace')]
  return event.eventTime ? [...errors, ...reporterErrors(event, 'reportingComponent')] : errors
}

/** Of events.k8s.io: all that a reader needs to make sense of it. */
function validateEvent(event: CoreEvent): readonly FieldError[] {
  const { eventTime, message = '', type = '', ...rest } = event
  return [
    ...validateCoreEvent(rest),
    ...(eventTime ? [] : [required('eventTime')]),
    ...reporterErrors(event, 'reportingController'),
    ...(event.series && (event.series.count ?? 0) < 2
      ? [invalidValue('series.count', '""', 'should be at least 2')]
      : []),
    ...(event.series && !event.series.lastObservedTime ? [required('series.lastObservedTime')] : []),
    ...tooManyCharacters('message', message, MAX_OF_A_NOTE),
    ...(type === 'Normal' || type === 'Warning'
      ? []
      : [invalidValue('type', JSON.stringify(type), `has invalid value: ${type}`)]),
  ]
}

/** A series may be extended, but the other fields must not change. */
function validateEventUpdate(after: CoreEvent, before: Stored<CoreEvent>): readonly FieldError[] {
  const fixed = ['involvedObject', 'reason', 'message', 'type', 'eventTime', 'action', 'related'] as const
  return [
    ...fixed.flatMap((field) => immutable(field, after[field], before[field])),
    ...immutable('reportingController', after.reportingComponent, before.reportingComponent),
    ...immutable('reportingInstance', after.reportingInstance, before.reportingInstance),
  ]
}

function reporterErrors(event: CoreEvent, controllerField: string): FieldError[] {
  const { reportingComponent = '', reportingInstance = '', action = '', reason = '' } = event
  return [
    ...(reportingComponent ? [] : [required(controllerField)]),
    ...presentAndShort('reportingInstance', reportingInstance),
    ...presentAndShort('action', action),
    ...presentAndShort('reason', reason),
  ]
}

function presentAndShort(field: string, text: string): FieldError[] {
  return text === '' ? [required(field)] : tooManyCharacters(field, text, MAX_CHARACTERS)
}

function tooManyCharacters(field: string, text: string, most: number): FieldError[] {
  return text.length > most ? [invalidValue(field, '""', `can have at most ${most} characters`)] : []
}
