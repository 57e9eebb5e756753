/**
 * The requests of the random stage, each with what the contract says that it does to a version of its object. Names and
 * values come from small pools, so each of them returns.
 */
import type { Item, Preconditions } from '#apiserver/given/small/api.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import type { StatusReason } from '#kit/api/status-error.ts'
import type { Random } from '#simulators/random.ts'
import { CHOSEN, type Facts, factsOf, type Version } from './facts.ts'
import { bind, type Call, create, get, label, patch, pod, remove, service, update } from './requests.ts'

/** If several reasons apply, a server may name any of them. A `next` of undefined removes the object. */
export type Decision = { readonly refusals: readonly StatusReason[] } | { readonly next: Facts | undefined }

export interface Operation {
  readonly call: Call
  decide(present: Version): Decision
}

export interface Target {
  /** "pods/web" */
  readonly what: string
  /** The client's copy, from an earlier answer. It may be old, or belong to an earlier object of this name. */
  readonly seen: Item | undefined
}

export type Verb = (random: Random, target: Target) => Operation

const COLORS = ['blue', 'green']
const NODES = ['node-1', 'node-2']
const GRACE_SECONDS = 30

export const VERBS = {
  get: (_, { what }) => onObject(get(what), {}, (facts) => ({ next: facts })),

  create(random, { what }) {
    const manifest = manifestOf(random, what)
    const own = isPod(what) ? { phase: 'Pending' } : { clusterIP: CHOSEN }
    const next = { ...factsOf(manifest), uid: CHOSEN, creationTimestamp: CHOSEN, ...own }
    return {
      call: create(what.split('/')[0]!, manifest),
      decide: ({ facts }) => (facts ? { refusals: ['AlreadyExists'] } : { next }),
    }
  },

  color: (random, { what }) => labeling(what, { color: random.pick(COLORS) }),

  /** It moves the object into or out of the selection of a watch. */
  app: (random, { what }) => labeling(what, { app: random.pick(['web', 'db']) }),

  /** This patch has another result if it is applied twice. */
  shift(random, { what }) {
    const color = random.pick(COLORS)
    const call = patch(what, [
      { op: 'copy', from: '/metadata/labels/color', path: '/metadata/labels/was' },
      { op: 'replace', path: '/metadata/labels/color', value: color },
    ])
    const text = `patch ${what}: copy the label color to the label was, and set color=${color}`
    return onObject({ ...call, text }, {}, (facts) => ({
      next: { ...facts, labels: { ...facts.labels, was: facts.labels?.color ?? '', color } },
    }))
  },

  update(random, { what, seen }) {
    const manifest = manifestOf(random, what)
    const preconditions = preconditionsOf(random, seen)
    const base: ApiObject = seen && isPod(what) && random.chance(0.8) ? seen : manifest
    const { labels } = manifest.metadata!
    const metadata = { ...base.metadata, uid: undefined, resourceVersion: undefined, ...preconditions, labels }
    const { nodeName } = factsOf(base)
    const call = update(what, { ...base, metadata })
    const node = isPod(what) ? ` and ${nodeName ?? 'no node'}` : ''
    const text = `update ${what} with color=${labels!.color}${node}${describePreconditions(preconditions)}`
    const { decide } = onObject(call, preconditions, (facts) => ({ next: { ...facts, labels } }))
    return {
      call: { ...call, text },
      decide(present) {
        const decision = decide(present)
        if (!present.facts || present.facts.nodeName === nodeName) return decision
        return { refusals: [...('refusals' in decision ? decision.refusals : []), 'Invalid'] }
      },
    }
  },

  status(random, { what, seen }) {
    const phase = random.pick(['Pending', 'Running'])
    const preconditions = preconditionsOf(random, seen)
    const manifest = manifestOf(random, what)
    const call = random.chance(0.5)
      ? patch(`${what}/status`, { metadata: preconditions, status: { phase } })
      : update(`${what}/status`, {
          ...manifest,
          metadata: { ...manifest.metadata, ...preconditions },
          status: { phase },
        })
    const text = `${call.text.split(' ')[0]} ${what}/status to ${phase}${describePreconditions(preconditions)}`
    return onObject({ ...call, text }, preconditions, (facts) => ({ next: { ...facts, phase } }))
  },

  bind(random, { what, seen }) {
    const nodeName = random.pick(NODES)
    const preconditions = preconditionsOf(random, seen)
    const call = bind(what.split('/')[1]!, nodeName, preconditions)
    const text = `bind ${what} to ${nodeName}${describePreconditions(preconditions)}`
    return onObject({ ...call, text }, preconditions, (facts) =>
      facts.nodeName ? { refusals: ['Conflict'] } : { next: { ...facts, nodeName } },
    )
  },

  delete(random, { what, seen }) {
    const isForced = isPod(what) && random.chance(0.35)
    const preconditions = preconditionsOf(random, seen)
    const call = remove(what, { preconditions, gracePeriodSeconds: isForced ? 0 : undefined })
    const text = `delete ${what}${isForced ? ' by force' : ''}${describePreconditions(preconditions)}`
    return onObject({ ...call, text }, preconditions, (facts) => {
      if (isForced || !facts.nodeName) return { next: undefined }
      if (facts.deletionTimestamp) return { next: facts }
      return { next: { ...facts, deletionTimestamp: CHOSEN, deletionGracePeriodSeconds: GRACE_SECONDS } }
    })
  },
} satisfies Record<string, Verb>

export function isPod(what: string): boolean {
  return what.startsWith('pods/')
}

/** An operation that needs its object to exist, and its preconditions to hold. */
function onObject(call: Call, { uid, resourceVersion }: Preconditions, decide: (facts: Facts) => Decision): Operation {
  return {
    call,
    decide({ revision, facts }) {
      if (!facts) return { refusals: ['NotFound'] }
      const isOther = (uid && uid !== facts.uid) || (resourceVersion && resourceVersion !== String(revision))
      return isOther ? { refusals: ['Conflict'] } : decide(facts)
    },
  }
}

function labeling(what: string, labels: Readonly<Record<string, string>>): Operation {
  return onObject(label(what, labels), {}, (facts) => ({ next: { ...facts, labels: { ...facts.labels, ...labels } } }))
}

function manifestOf(random: Random, what: string): ApiObject {
  const name = what.split('/')[1]!
  const labels = { app: 'web', color: random.pick(COLORS) }
  if (!isPod(what)) return { ...service(name), metadata: { name, labels } }
  const nodeName = random.chance(0.2) ? NODES[0] : undefined
  return pod(name, { labels }, { nodeName, terminationGracePeriodSeconds: GRACE_SECONDS })
}

function preconditionsOf(random: Random, seen: Item | undefined): Preconditions {
  const { uid, resourceVersion } = seen?.metadata ?? {}
  return random.pick([{}, {}, { uid }, { resourceVersion }])
}

function describePreconditions({ uid, resourceVersion }: Preconditions): string {
  if (uid) return ` if it has the uid ${uid.slice(0, 4)}`
  return resourceVersion ? ` if it has version ${resourceVersion}` : ''
}
