/** The fields of an object by which the random stage judges. The other scenes look at the remaining fields. */
import type { ApiObject } from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'

export interface Facts {
  readonly uid?: string | undefined
  readonly creationTimestamp?: string | undefined
  readonly deletionTimestamp?: string | undefined
  readonly deletionGracePeriodSeconds?: number | undefined
  readonly labels?: Readonly<Record<string, string>> | undefined
  readonly nodeName?: string | undefined
  readonly clusterIP?: string | undefined
  readonly phase?: string | undefined
}

/** One state of an object in the store. */
export interface Version {
  readonly revision: number
  /** Undefined while there is no such object. */
  readonly facts: Facts | undefined
}

/** Stands for a string that the server chooses, such as a new uid. */
export const CHOSEN = '(chosen by the server)'

export function factsOf({ metadata, spec, status }: ApiObject): Facts {
  const { uid, creationTimestamp, deletionTimestamp, deletionGracePeriodSeconds, labels } = metadata ?? {}
  const { nodeName, clusterIP } = Object(spec)
  const { phase } = Object(status)
  return { uid, creationTimestamp, deletionTimestamp, deletionGracePeriodSeconds, labels, nodeName, clusterIP, phase }
}

export function fits(actual: Facts | undefined, expected: Facts | undefined): boolean {
  if (!actual || !expected) return actual === expected
  const fields = Object.keys({ ...actual, ...expected }) as (keyof Facts)[]
  return fields.every((field) =>
    expected[field] === CHOSEN ? Boolean(actual[field]) : isSameJson(actual[field], expected[field]),
  )
}

/** "uid 3f84, app=web, on node-1, Running" */
export function describeFacts(facts: Facts | undefined): string {
  if (!facts) return 'no object'
  const { uid, creationTimestamp, deletionTimestamp, deletionGracePeriodSeconds, labels, nodeName } = facts
  const timeOf = (timestamp: string) => (timestamp === CHOSEN ? 'now' : `at ${String(timestamp).slice(11, 19)}`)
  const parts = [
    uid === CHOSEN ? 'a new uid' : `uid ${String(uid).slice(0, 4)}`,
    creationTimestamp && `created ${timeOf(creationTimestamp)}`,
    ...Object.entries(labels ?? {}).map((label) => label.join('=')),
    nodeName && `on ${nodeName}`,
    facts.clusterIP === CHOSEN ? 'a new address' : facts.clusterIP,
    facts.phase,
    deletionTimestamp && `marked ${timeOf(deletionTimestamp)} for ${deletionGracePeriodSeconds} s`,
  ]
  return parts.filter(Boolean).join(', ')
}
