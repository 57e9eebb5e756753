/** A client that watches. */

import type { Item, WatchEvent } from '#apiserver/given/small/api.ts'
import { about } from '#simulation/judge/finding.ts'
import type { Call } from './requests.ts'
import type { ApiServerWorld, ServerName } from './world.ts'

export interface Watcher {
  /** That of its request. */
  readonly id: string
  readonly text: string
  readonly events: readonly WatchEvent[]
  stop(): void
}

export async function startWatcher(world: ApiServerWorld, call: Call, server?: ServerName): Promise<Watcher> {
  const request = world.send(call, server)
  await world.answerTo(request)
  const { id, text, response } = request
  if (response?.kind !== 'watch') throw new Error(`${text} is no watch.`)
  const events: WatchEvent[] = []
  const listen = async () => {
    for await (const event of response.events) {
      events.push(structuredClone(event) as WatchEvent)
      world.judge.record(`${text} sends ${describe(event as WatchEvent)}`)
    }
  }
  void listen()
  const watcher = { id, text, events, stop: response.stop }
  world.watchers.push(watcher)
  return watcher
}

/** An event of this type, with the name and the version of this object. */
export function event(
  type: WatchEvent['type'],
  { metadata }: Pick<Item, 'metadata'>,
  resourceVersion = metadata.resourceVersion,
): WatchEvent {
  return { type, object: { metadata: { ...metadata, resourceVersion } } }
}

/** Waits for these events, and a little longer for one too many. */
export async function expectEvents(
  { judge }: ApiServerWorld,
  { id, text, events }: Watcher,
  expected: readonly WatchEvent[],
): Promise<void> {
  const wanted = expected.map(describe)
  const end = judge.always(() => {
    const at = events.findIndex((each, at) => describe(each) !== wanted[at])
    if (at < 0) return undefined
    const instead = wanted[at] ? `The next event should be ${wanted[at]}.` : 'It should send nothing more.'
    return about(id, `"${text}" has sent ${describe(events[at]!)}. ${instead}`)
  })
  const missing = () => wanted[events.length]
  await judge.eventually(() => missing() && about(id, `"${text}" has not sent ${missing()}.`), 2_000)
  await judge.run(100)
  end()
}

function describe({ type, object }: WatchEvent): string {
  return `${type} ${object?.metadata?.name} with version ${object?.metadata?.resourceVersion}`
}
