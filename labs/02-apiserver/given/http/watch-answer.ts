/**
 * A watch as a chunked answer: one line of JSON per event, or one frame of protobuf, as soon as it happens.
 *
 * Guarantee: a client that does not read delays only itself, and costs a bounded amount of memory. While its connection is
 * full, no further event is prepared, only a piece of a large one waits, and if it accepts nothing for ten seconds, it is
 * closed.
 * Source: apiserver `pkg/endpoints/handlers/watch.go`.
 */

import type { ServerResponse } from 'node:http'
import type { ApiObject } from '#kit/api/objects.ts'
import { apiVersionOf } from '#kit/api/resources.ts'
import type { ApiResponse, WatchStreamEvent } from '#kit/contracts/apiserver.ts'
import type { ServedKind } from '#kit/contracts/kinds.ts'
import { jsonText } from '../encoding/json-text.ts'
import { type Exchange, type ObjectEncoding, setCommonHeaders } from './answer.ts'
import { type Representation, represent } from './negotiation.ts'
import { PIECE_LENGTH, TurnWriter } from './turn-writer.ts'

export const STALLED_AFTER_MS = 10_000

export interface WatchAnswerOptions {
  readonly representation: Representation
  /** The query parameter. */
  readonly includeObject: string | undefined
  readonly stalledAfterMs?: number | undefined
  /** Called for each event that is sent. */
  onEvent?(): void
}

/** Resolves when the watch has ended, on either side. The caller must then stop it. */
export async function sendWatch(
  { request, response, protobuf }: Exchange,
  watch: Extract<ApiResponse, { kind: 'watch' }>,
  { representation, includeObject, stalledAfterMs = STALLED_AFTER_MS, onEvent }: WatchAnswerOptions,
): Promise<void> {
  setCommonHeaders(response)
  const isProtobuf = representation.encoding === 'protobuf'
  response.setHeader(
    'Content-Type',
    isProtobuf ? 'application/vnd.kubernetes.protobuf;stream=watch' : 'application/json',
  )
  // Clients wait for the headers before they wait for events.
  response.flushHeaders()
  request.socket.setNoDelay(true)
  response.once('close', () => watch.stop())
  if (response.destroyed) watch.stop()

  const shown = eventPresenter(watch, { representation, includeObject }, protobuf)
  const piecesOf = ({ type, object }: WatchStreamEvent) =>
    isProtobuf ? bytePiecesOf(protobuf!.encodeEvent(type, object)) : linePiecesOf(type, object)
  const writer = new TurnWriter(response)
  for await (const event of watch.events) {
    if (response.destroyed) return
    onEvent?.()
    for (const piece of piecesOf({ type: event.type, object: shown(event) })) {
      if (!writer.write(piece)) await drained(response, stalledAfterMs)
      if (response.destroyed) return
    }
  }
  writer.flush()
  response.end()
}

/** Converts the object of each next event to the form that the client wants. */
export function eventPresenter(
  { row }: Pick<Extract<ApiResponse, { kind: 'watch' }>, 'row'>,
  { representation, includeObject }: Pick<WatchAnswerOptions, 'representation' | 'includeObject'>,
  protobuf?: ObjectEncoding,
): (event: WatchStreamEvent) => ApiObject {
  let isFirst = true
  return ({ type, object }) => {
    if (type === 'ERROR') return object
    const options = { includeObject, withoutColumns: !isFirst, nowMs: Date.now() }
    isFirst = false
    return represent(withListBlueprint(object, row, representation, protobuf), row, representation, options)
  }
}

/**
 * The bookmark after the initial events gets an empty list in the form that the client wants. Clients make a list from
 * the events, and take its kind from there.
 *
 * Source: apiserver `pkg/endpoints/handlers/response.go` (watchListTransformer).
 */
function withListBlueprint(
  object: ApiObject,
  row: ServedKind,
  representation: Representation,
  protobuf?: ObjectEncoding,
): ApiObject {
  const annotations = object.metadata?.annotations
  if (object.metadata?.name || !annotations?.['k8s.io/initial-events-end']) return object
  const { kind } = row.resource
  const empty = { kind: `${kind}List`, apiVersion: apiVersionOf(row.resource), metadata: {}, items: [] }
  const isMetadata = representation.as === 'PartialObjectMetadata'
  const list = isMetadata ? represent(empty, row, representation, { nowMs: 0 }) : empty
  const bytes =
    representation.encoding === 'protobuf' ? Buffer.concat([...protobuf!.encode(list)]) : Buffer.from(jsonText(list))
  return {
    ...object,
    metadata: {
      ...object.metadata,
      annotations: { ...annotations, 'kubernetes.io/initial-events-list-blueprint': bytes.toString('base64') },
    },
  }
}

/** An event as a line of JSON. */
export function eventLine(type: WatchStreamEvent['type'], object: ApiObject): string {
  return `{"type":"${type}","object":${jsonText(object)}}\n`
}

function* bytePiecesOf(event: Uint8Array): Generator<Uint8Array> {
  for (let start = 0; start < event.length; start += PIECE_LENGTH) yield event.subarray(start, start + PIECE_LENGTH)
}

/** All watchers share the text of a large object, so it must not become a part of other texts. */
function* linePiecesOf(type: WatchStreamEvent['type'], object: ApiObject): Generator<string> {
  const text = jsonText(object)
  if (text.length <= PIECE_LENGTH) return yield eventLine(type, object)
  yield `{"type":"${type}","object":`
  for (let start = 0; start < text.length;) {
    let end = start + PIECE_LENGTH
    // The two halves of a character outside of the basic plane must stay together.
    if (/[\ud800-\udbff]/.test(text.charAt(end - 1))) end -= 1
    yield text.slice(start, end)
    start = end
  }
  yield '}\n'
}

/** Resolves when the client has caught up or has disconnected. A stalled client is disconnected. */
async function drained(response: ServerResponse, timeoutMs: number): Promise<void> {
  if (response.destroyed) return
  await new Promise<void>((resolve) => {
    const cutOff = setTimeout(() => response.destroy(), timeoutMs)
    const settle = () => {
      clearTimeout(cutOff)
      // Remove the other listener, too. Otherwise, a slow watcher would collect one with every pause.
      response.off('drain', settle).off('close', settle)
      resolve()
    }
    response.on('drain', settle).on('close', settle)
  })
}
