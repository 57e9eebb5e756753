/** All versions that the objects have had in the store. It is the one history that must explain every answer. */
import type { ApiObject } from '#kit/api/objects.ts'
import type { Change } from '#kit/contracts/small-store.ts'
import { describeFacts, factsOf, type Version } from './facts.ts'

const SHOWN_VERSIONS = 6

export class StoreHistory {
  /** By "pods/web". Each list begins with the time before the object's creation. */
  readonly #versions = new Map<string, Version[]>()

  /** The objects that have ever existed. */
  get objects(): string[] {
    return [...this.#versions.keys()]
  }

  add(what: string, { revision, value }: Change): void {
    const facts = value === undefined ? undefined : factsOf(parseObject(value))
    this.#versions.set(what, [...this.versionsOf(what), { revision, facts }])
  }

  versionsOf(what: string): readonly Version[] {
    return this.#versions.get(what) ?? [{ revision: 0, facts: undefined }]
  }

  /** The version that the object had when the store had this revision. */
  at(what: string, revision: number): Version {
    const versions = this.versionsOf(what)
    return versions.findLast((version) => version.revision <= revision) ?? versions[0]!
  }

  /** The version that the object had at this revision, and all later ones. */
  since(what: string, revision: number): Version[] {
    const first = this.at(what, revision)
    return this.versionsOf(what).filter((version) => version.revision >= first.revision)
  }

  /** For a report. */
  describe(what: string): string {
    const versions = this.versionsOf(what).slice(1).slice(-SHOWN_VERSIONS)
    if (versions.length === 0) return `The store has never had ${what}.`
    const lines = versions.map(({ revision, facts }) => `  ${revision}: ${describeFacts(facts)}`)
    return [`The last versions of ${what} in the store:`, ...lines].join('\n')
  }
}

/** "pods/web" for "/registry/pods/default/web". Undefined for a key of the server's own. */
export function objectOfKey(key: string): string | undefined {
  const [, plural, name] = /^\/registry\/(\w+)\/.*\/([^/]+)$/.exec(key) ?? []
  return plural && `${plural}/${name}`
}

/** A learner's server may store anything. */
export function parseObject(value: string): ApiObject {
  try {
    return Object(JSON.parse(value))
  } catch {
    return {}
  }
}
