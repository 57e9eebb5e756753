/**
 * The API server's picture: the servers with their requests, and the keys of the store with their revisions.
 *
 * A lesson can show only `one server`, and no store. It can add the `messages` between the servers and the store, the
 * `uid` of each object, and what a client that watches was `told`.
 */
import type { Box, Chip, Panel, Picture } from '#course/lessons/picture.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import type { KeyValue } from '#kit/contracts/small-store.ts'
import { STORE } from '../../tests/small/store-connection.ts'
import type { Watcher } from '../../tests/small/watcher.ts'
import type { ApiServerWorld, Request, ServerName } from '../../tests/small/world.ts'
import { parse } from './steps.ts'

const SHOWN_KEYS = 4
const REQUESTS_OF_ONE_SERVER = 4
const SHOWN_EVENTS = 3

export function draw(world: ApiServerWorld, shows: readonly string[]): Picture {
  const title = 'Requests, and their answers'
  if (shows.includes('one server')) return [{ title, boxes: [drawServer(world, 'A', REQUESTS_OF_ONE_SERVER)] }]
  const servers = [drawServer(world, 'A', 1), drawServer(world, 'B', 1)]
  const panels: Panel[] = [{ title, boxes: [{ isRow: true, boxes: servers }] }]
  if (shows.includes('messages')) panels.push(drawMessages(world))
  panels.push(drawStore(world, shows.includes('uid')))
  if (shows.includes('told')) {
    panels.push({ title: 'What the watching client has been told', boxes: world.watchers.slice(-2).map(drawWatcher) })
  }
  return panels
}

/** A server shows its last requests, each with its answer once there is one. */
function drawServer(world: ApiServerWorld, name: ServerName, requestCount: number): Box {
  const requests = world.requests.filter(({ server }) => server === name)
  const open = world.openRequestsOf(name)
  const revision = open.length === 1 && open[0]!.readRevision
  return {
    title: `server ${name}`,
    note: revision ? `has read ${revision}` : undefined,
    look: 'brain',
    state: open.length > 0 ? 'active' : undefined,
    chips: requests.slice(-Math.max(requestCount, open.length)).flatMap((request) => drawRequest(world, request)),
  }
}

/** A refusal gets a chip of its own, because the box of a server is narrow. */
function drawRequest(world: ApiServerWorld, request: Request): Chip[] {
  // "update replicasets/web based on version 101" becomes "update web", and "create pods web" becomes "create web".
  const [verb, kind, name = kind] = request.call.text.split(/[ /]/)
  const isAboutKind = verb === 'list' || verb === 'watch' || name === 'with'
  const chip = { id: `request-${world.requests.indexOf(request)}`, label: `${verb} ${isAboutKind ? kind : name}` }
  const wrong = request === world.wrongRequest ? 'wrong' : undefined
  const { answer, refusal } = request
  if (refusal) return [chip, { id: `${chip.id}-refusal`, label: refusal.reason, state: wrong ?? 'failing' }]
  return [{ ...chip, note: answer?.replace('version ', ''), state: wrong ?? (answer ? 'ready' : 'waiting') }]
}

/** The messages of each server stand below it. The rows are always there, so that the store does not jump. */
function drawMessages({ judge }: ApiServerWorld): Panel {
  const messages = judge.messages.current()
  const boxes = ['A', 'B'].map((server): Box => {
    const own = messages.filter(({ from, to }) => from === server || to === server)
    return {
      chips: own.map(({ id, to, text, fate }) => ({
        id: `message-${id}`,
        label: `${to === STORE ? '↓' : '↑'} ${text}`,
        state: fate === 'lost' ? 'failing' : 'waiting',
      })),
    }
  })
  return { title: 'On its way to the store, or back', boxes: [{ isRow: true, boxes }] }
}

function drawStore({ store, wrongRequest }: ApiServerWorld, showsUid: boolean): Panel {
  const wrongKey = wrongRequest?.write?.hasSucceeded ? wrongRequest.write.key : undefined
  const drawKey = ({ key, value, modRevision }: KeyValue): Box => ({
    title: String(key)
      .replace(/^\/(registry\/)?/, '')
      .replace(/(\/specs)?\/default\//, '/'),
    note: `revision ${modRevision}`,
    look: 'plain',
    state: key === wrongKey ? 'wrong' : undefined,
    chips: chipsIfAny(factsOf(parse(value), showsUid).map((fact) => ({ id: `${key} ${fact}`, label: fact }))),
  })
  const keys = [...store.keys.values()].slice(-SHOWN_KEYS).map(drawKey)
  return { title: 'The store', boxes: [{ title: `is at revision ${store.revision}` }, ...keys] }
}

function drawWatcher({ events }: Watcher, number: number): Box {
  const chips = events.map(({ type, object }, at): Chip => {
    const { name, resourceVersion } = object?.metadata ?? {}
    const state = type === 'DELETED' ? 'done' : 'ready'
    return { id: `event-${number}-${at}`, label: `${type} ${name}`, note: resourceVersion, state }
  })
  return { title: events.length === 1 ? '1 event' : `${events.length} events`, chips: chips.slice(-SHOWN_EVENTS) }
}

/** The few fields that the lessons are about. */
function factsOf(object: ApiObject | undefined, showsUid: boolean): string[] {
  if (!object) return []
  const { uid, labels, deletionTimestamp } = object.metadata ?? {}
  const { replicas, nodeName, clusterIP } = Object(object.spec)
  const { replicas: counted } = Object(object.status)
  return [
    showsUid && uid && `uid ${String(uid).slice(0, 4)}`,
    replicas !== undefined && `replicas ${replicas}`,
    counted !== undefined && `status: ${counted} pod`,
    nodeName && `on ${nodeName}`,
    clusterIP && String(clusterIP),
    deletionTimestamp && 'deletionTimestamp',
    ...Object.entries(labels ?? {}).map((label) => label.join('=')),
  ].filter(Boolean)
}

/** A box with an empty list of chips keeps a row for them. */
function chipsIfAny(chips: readonly Chip[]): readonly Chip[] | undefined {
  return chips.length > 0 ? chips : undefined
}
