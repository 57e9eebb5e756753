/**
 * The requests of the scenarios name objects that our controllers have created, such as the pod `rs-00002`: the second
 * one with the prefix `rs-`. Upstream gives its objects other names. This class finds the object that a request means.
 */
import type { ApiObject, Stored } from '#kit/api/objects.ts'

/** "d-fdbcdckchc-00002" has the hash of a template, and a number. "c-29922701-00001" has the minute of a CronJob's Job. */
const OUR_NAME = /^(?<prefix>.+?)(?<hash>-[b-df-hj-np-tv-z0-9]{10})?(?:-(?<number>0\d{4}))?$/
const MINUTE = /(?<=-)\d{8}(?=-)/

export class GeneratedNames {
  /** Upstream's names in the order of creation, also those of deleted objects. */
  readonly #created: string[] = []
  readonly #deleted = new Set<string>()
  readonly #chosen = new Map<string, string>()

  readonly handlers = {
    added: ({ metadata }: Stored<ApiObject>) => void this.#created.push(metadata.name),
    deleted: ({ metadata }: Stored<ApiObject>) => void this.#deleted.add(metadata.name),
  }

  /** @param laterMinutes how much later than in our cluster the scenario has started */
  translate(ourName: string, laterMinutes: number): string {
    const shifted = ourName.replace(MINUTE, (minute) => String(Number(minute) + laterMinutes))
    const { prefix, hash, number } = OUR_NAME.exec(shifted)!.groups!
    if ((!hash && !number) || this.#chosen.has(ourName)) return this.#chosen.get(ourName) ?? ourName

    const pattern = new RegExp(`^${prefix}${hash ? '-\\w{6,10}' : ''}${number ? '-\\w{5}' : ''}$`)
    const similar = this.#created.filter((name) => pattern.test(name))
    const taken = new Set(this.#chosen.values())
    const free = similar.filter((name) => !this.#deleted.has(name) && !taken.has(name))
    // Among equal pods, upstream may have deleted another one than our controller. Then any remaining pod will do.
    const name = free.find((one) => one === similar[Number(number ?? 1) - 1]) ?? free[0] ?? ourName
    this.#chosen.set(ourName, name)
    return name
  }
}
