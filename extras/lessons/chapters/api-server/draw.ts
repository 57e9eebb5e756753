/**
 * The API server's picture: two servers with their last requests, the wires to the store, and its keys.
 *
 * A lesson can show only `one server`, and no store. It can add the `uid` of each object, and what a client that
 * watches was `told`.
 */

import type { ApiObject } from '#kit/api/objects.ts'
import type { KeyValue } from '#kit/contracts/small-store.ts'
import { STORE } from '../../../../labs/02-apiserver/tests/small/store-connection.ts'
import type { ApiServerWorld, Request, ServerName } from '../../../../labs/02-apiserver/tests/small/world.ts'
import type { Box, Chip, Picture } from '../../engine/picture.ts'
import { withMessages } from '../../engine/picture-parts.ts'
import { parse } from './steps.ts'

const SERVERS = ['A', 'B'] as const
const SHOWN_KEYS = 3
const SHOWN_REQUESTS = 2
const REQUESTS_OF_ONE_SERVER = 4
const SHOWN_EVENTS = 4

export function draw(world: ApiServerWorld, shows: readonly string[]): Picture {
  if (shows.includes('one server')) return [drawServer(world, 'A', REQUESTS_OF_ONE_SERVER)]
  const servers: Box = { grow: 1.9, boxes: SERVERS.map((name) => drawServer(world, name, SHOWN_REQUESTS)) }
  const wires = SERVERS.map((from) => withMessages(world.judge, { from, to: STORE, isBothWays: true, grow: 0.8 }))
  const brain = [servers, ...wires, drawStore(world, shows.includes('uid'))]
  return shows.includes('told') ? [drawWatcher(world), ...brain] : brain
}

function drawServer(world: ApiServerWorld, name: ServerName, requestCount: number): Box {
  const requests = world.requests.filter(({ server }) => server === name)
  const open = world.openRequestsOf(name)
  const revision = open.length === 1 && open[0]!.readRevision
  return {
    id: name,
    title: `server ${name}`,
    note: revision ? `has read revision ${revision}` : undefined,
    look: 'yours',
    state: open.length > 0 ? 'active' : undefined,
    boxes: requests.slice(-requestCount).map((request) => drawRequest(world, request)),
  }
}

/** A row with what the client has sent, and the answer. */
function drawRequest({ judge }: ApiServerWorld, request: Request): Box {
  const { id, call, answer, refusal, response } = request
  const isWatch = response?.kind === 'watch'
  const state = refusal ? 'failing' : response ? 'ready' : 'waiting'
  const chip: Chip = {
    id,
    label: isWatch ? 'open' : (answer ?? 'waits'),
    state: id === judge.problem?.about?.id ? 'wrong' : state,
    json: response?.kind === 'object' ? { now: response.object } : undefined,
  }
  // "update replicasets/web based on version 101" becomes "update web", and "create pods web" becomes "create web".
  const [verb, kind, name = kind] = call.text.split(/[ /]/)
  const isAboutKind = verb === 'list' || verb === 'watch' || name === 'with'
  const sent: ApiObject = Object(call.body)
  const version = sent.metadata?.resourceVersion ?? call.query?.resourceVersion
  const details = [
    ...factsOf(sent, false),
    Object(sent.target).name,
    selectionOf(call),
    version && `from ${version}`,
  ].filter(Boolean)
  const title = `${verb} ${isAboutKind ? kind : name}${details.length > 0 ? ` (${details.join(', ')})` : ''}`
  return { title, chips: [chip] }
}

/** "only app=web" */
function selectionOf({ query }: Request['call']): string | undefined {
  const selector = query?.labelSelector ?? query?.fieldSelector
  return selector && `only ${selector}`
}

function drawStore({ store, requests, judge }: ApiServerWorld, showsUid: boolean): Box {
  const write = requests.find(({ id }) => id === judge.problem?.about?.id)?.write
  const wrongKey = write?.hasSucceeded ? write.key : undefined
  const drawKey = ({ key, value, modRevision }: KeyValue): Box => {
    const object = parse<ApiObject>(value)
    const facts = object ? factsOf(object, showsUid) : []
    const isWrong = key === wrongKey
    const lacks = isWrong && showsUid ? [!object?.metadata?.uid && 'no uid', !object?.status && 'no status'] : []
    return {
      title: String(key)
        .replace(/^\/(registry\/)?/, '')
        .replace(/(\/specs)?\/default\//, '/'),
      note: `revision ${modRevision}`,
      look: 'plain',
      state: isWrong ? 'wrong' : undefined,
      chips: facts.length > 0 ? facts.map((fact) => ({ id: `${key} ${fact}`, label: fact })) : undefined,
      caption: lacks.filter(Boolean).join(', ') || undefined,
      json: object && { now: object },
    }
  }
  const keys = [...store.keys.values()].slice(-SHOWN_KEYS).map(drawKey)
  return {
    id: STORE,
    title: 'The store',
    note: `is at revision ${store.revision}`,
    look: 'brain',
    grow: 1.4,
    boxes: keys.length > 0 ? keys : [{ title: 'no keys' }],
  }
}

/** The client that has begun to watch last. */
function drawWatcher({ watchers, requests, judge }: ApiServerWorld): Box {
  const watcher = watchers.at(-1)
  const request = requests.find(({ id }) => id === watcher?.id)
  const chips = (watcher?.events ?? []).map(({ type, object }, at): Chip => {
    const { name, resourceVersion, labels } = object?.metadata ?? {}
    return {
      id: `event-${watchers.length}-${at}`,
      label: `${type} ${name}`,
      note: [resourceVersion, ...labelsAsText(labels)].join(', '),
      json: { now: object ?? null },
    }
  })
  return {
    id: watcher?.id,
    title: 'Watching client',
    note: request && selectionOf(request.call),
    look: 'plain',
    state: watcher && watcher.id === judge.problem?.about?.id ? 'wrong' : undefined,
    chips: chips.slice(-SHOWN_EVENTS),
    caption: watcher && `has heard ${chips.length === 1 ? '1 event' : `${chips.length || 'no'} events`}`,
  }
}

/** The few fields that the lessons are about. */
function factsOf(object: ApiObject, showsUid: boolean): string[] {
  const { uid, labels, deletionTimestamp } = object.metadata ?? {}
  const { replicas, nodeName, clusterIP } = Object(object.spec)
  const { replicas: counted } = Object(object.status)
  const isStoredService = uid && object.kind === 'Service'
  return [
    showsUid && uid && `uid ${String(uid).slice(0, 4)}`,
    replicas !== undefined && `replicas ${replicas}`,
    counted !== undefined && `status: ${counted} pod`,
    nodeName && `on ${nodeName}`,
    clusterIP ? String(clusterIP) : isStoredService && 'no address',
    deletionTimestamp && 'deletionTimestamp',
    ...labelsAsText(labels),
  ].filter(Boolean)
}

function labelsAsText(labels: object = {}): string[] {
  return Object.entries(labels ?? {}).map((label) => label.join('='))
}
