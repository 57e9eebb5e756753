/**
 * A client of the random stage that lists and watches some pods. The history of the store says what each list must
 * have, and which event must come next.
 */
import type { Item, WatchEvent } from '#apiserver/given/small/api.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import { describeFacts, type Facts, factsOf, fits, type Version } from './facts.ts'
import { isPod } from './operations.ts'
import { list, watch } from './requests.ts'
import type { StoreHistory } from './store-history.ts'
import type { ApiServerWorld, Request, ServerName } from './world.ts'

export interface PodSelection {
  /** "the pods with app=web" */
  readonly text: string
  readonly query: Readonly<Record<string, string>>
  matches(facts: Facts): boolean
}

export class ReadingClient {
  readonly selection: PodSelection
  readonly #world: ApiServerWorld
  readonly #history: StoreHistory
  /** Of the last list or event. */
  #revision: number
  #watch: Request | undefined
  /** The events that the client has yet to get, as far as the store has come. */
  #due: { readonly storeRevision: number; readonly events: string[] } | undefined

  constructor(world: ApiServerWorld, history: StoreHistory, selection: PodSelection) {
    this.selection = selection
    this.#world = world
    this.#history = history
    this.#revision = world.store.revision
  }

  get server(): ServerName | undefined {
    return this.#watch?.server
  }

  /** Ends the present watch, and watches from the version of the last list or event. */
  resume(server: ServerName): void {
    const previous = this.#watch?.response
    if (previous?.kind === 'watch') previous.stop()
    const request = this.#world.send(watch('pods', String(this.#revision), this.selection.query), server)
    this.#watch = request
    void request.answered.then(async ({ response }) => {
      if (response?.kind !== 'watch') return
      if (this.#watch !== request) return response.stop()
      for await (const event of response.events) {
        if (this.#watch === request) this.#judgeEvent(request, event as WatchEvent)
      }
    })
  }

  /** If the list succeeds, the client watches from its version. */
  async listAgain(server: ServerName, serverOfWatch: ServerName): Promise<void> {
    const sentRevision = this.#world.store.revision
    const request = await this.#world.send(list('pods', this.selection.query), server).answered
    if (request.refusal || request.response?.kind !== 'object') return
    const { metadata, items } = request.response.object
    const revision = Number(metadata?.resourceVersion)
    const problem = this.#problemOfList(items as Item[], revision, sentRevision)
    if (problem) return this.#world.judge.report(about(request.id, `A list is wrong: "${request.text}" ${problem}`))
    this.#revision = revision
    this.#due = undefined
    this.resume(serverOfWatch)
  }

  /** The oldest event that has not come yet. */
  missingEvent(): { readonly key: string; readonly finding: Finding } | undefined {
    const [next] = this.#dueEvents()
    if (!next || !this.#watch) return undefined
    const { id, text } = this.#watch
    return { key: `${id} ${next}`, finding: about(id, `"${text}" has not sent ${next}.`) }
  }

  #problemOfList(items: readonly Item[], revision: number, sentRevision: number): string | undefined {
    const nowRevision = this.#world.store.revision
    if (!(revision <= nowRevision)) return `has the version ${revision}, which the store has not reached.`
    const listed = items.map((item) => describeItem(item)).sort()
    const podsAt = (at: number) => this.#podsAt(at).join('; ') || 'no pod'
    const answer = listed.join('; ') || 'no pod'
    if (answer !== podsAt(revision))
      return `has ${answer}. At its version ${revision}, the store had ${podsAt(revision)}.`
    if (revision >= sentRevision || answer === podsAt(sentRevision)) return undefined
    return `has the old version ${revision}. Before the request, the store already had ${podsAt(sentRevision)}.`
  }

  #podsAt(revision: number): string[] {
    const pods = this.#history.objects.filter(isPod).flatMap((what) => {
      const version = this.#history.at(what, revision)
      return this.#isSelected(version) ? [describeVersion(what, version)] : []
    })
    return pods.sort()
  }

  #judgeEvent({ id, text }: Request, { type, object }: WatchEvent): void {
    const { judge } = this.#world
    const { name, resourceVersion } = object?.metadata ?? {}
    const event = `${type} ${name} with version ${resourceVersion}`
    judge.record(`${text} sends ${event}`)
    const next = this.#dueEvents().shift()
    if (event !== next) {
      const instead = next ? `The next event should be ${next}.` : 'It should send nothing now.'
      judge.report(about(id, `An event is wrong: "${text}" has sent ${event}. ${instead}`))
      return
    }
    this.#revision = Number(resourceVersion)
    const { facts } = this.#history.at(`pods/${name}`, this.#revision)
    if (type === 'DELETED' || fits(factsOf(object), facts)) return
    const difference = `Its pod has ${describeFacts(factsOf(object))}, and that in the store had ${describeFacts(facts)}.`
    judge.report(about(id, `An event is wrong: "${text}" has sent ${event}. ${difference}`))
  }

  #dueEvents(): string[] {
    const storeRevision = this.#world.store.revision
    if (this.#due?.storeRevision === storeRevision) return this.#due.events
    const changes = this.#history.objects.filter(isPod).flatMap((what) => {
      const versions = this.#history.since(what, this.#revision)
      return versions.slice(1).map((after, at) => ({ what, before: versions[at]!, after }))
    })
    const events = changes
      .toSorted((a, b) => a.after.revision - b.after.revision)
      .flatMap(({ what, before, after }) => {
        const wasSelected = this.#isSelected(before)
        const type = this.#isSelected(after) ? (wasSelected ? 'MODIFIED' : 'ADDED') : wasSelected && 'DELETED'
        return type ? [`${type} ${what.split('/')[1]} with version ${after.revision}`] : []
      })
    this.#due = { storeRevision, events }
    return events
  }

  #isSelected({ facts }: Version): boolean {
    return facts !== undefined && this.selection.matches(facts)
  }
}

function describeItem(item: Item): string {
  const { name, resourceVersion } = item.metadata ?? {}
  return describeVersion(`pods/${name}`, { revision: Number(resourceVersion), facts: factsOf(item) })
}

function describeVersion(what: string, { revision, facts }: Version): string {
  return `${what.split('/')[1]} with version ${revision} (${describeFacts(facts)})`
}
