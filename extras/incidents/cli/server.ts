/**
 * The process behind an open incident. It lets the cluster's time pass, serves it to kubectl, and saves the player's
 * moves.
 *
 * A forgotten incident costs nothing: its time stands still when nobody has asked anything for a while, and later the
 * process ends. The saved moves bring it back. Time that the machine has slept is not made up for.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { writeJsonFile } from '#cluster/data/cluster-directory.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiRequest, ApiResponse } from '#kit/contracts/apiserver.ts'
import { MAX_PLAYED_MS } from '../check.ts'
import type { Run } from '../start.ts'
import { createCredentials, kubeconfigText } from './credentials.ts'
import { KUBECONFIG, placesOf } from './places.ts'
import type { Saved } from './saves.ts'
import { serveCluster } from './serve-cluster.ts'

/** The answer to `/incident/…` is a line of JSON for each of these. */
export type ControlEvent =
  { readonly text: string; readonly stream: 'stdout' | 'stderr' } | { readonly exitCode: number }

const TICK_MS = 100
const MAX_TICK_MS = 1_000
const SAVE_MS = 10_000
const PAUSE_AFTER_MS = 10 * 60_000
const END_AFTER_MS = 8 * 60 * 60_000
/** A request may take this long, and must still fit into a replay. */
const RESERVE_MS = 5 * 60_000
const TIME_IS_UP = 'this incident has run for too long. Check it, or start it again: npm run incident -- reset'

/** Resolves when the incident has ended. */
export async function serveIncident(run: Run, kitVersion: string, onReady: () => void): Promise<void> {
  const { cluster, incident, seed, rules } = run
  const places = placesOf(incident.id)
  const leftMs = () => MAX_PLAYED_MS - RESERVE_MS - (cluster.elapsedMs - run.beganMs)
  let askedMs = Date.now()
  let isOpen = true

  /** The player may have deleted the files, or another server may have taken this one's place. */
  function isWanted(): boolean {
    return existsSync(places.folder) && existsSync(KUBECONFIG) && readFileSync(KUBECONFIG, 'utf8').includes(address)
  }

  async function save(): Promise<void> {
    // This waits until the present move has ended.
    await cluster.run(0)
    if (isWanted())
      writeJsonFile(places.saved, { incident: incident.id, seed, moves: run.moves, rules, kitVersion } satisfies Saved)
    else isOpen = false
  }

  async function onRequest({ path, query }: ApiRequest): Promise<ApiResponse | undefined> {
    if (path === '/incident/ping') return answerWith(async () => 0)
    askedMs = Date.now()
    if (path === '/incident/save' || path === '/incident/stop') {
      await save()
      isOpen &&= path === '/incident/save'
      return answerWith(async () => 0)
    }
    if (leftMs() <= 0) throw new StatusError(403, 'Forbidden', TIME_IS_UP)
    if (path === '/incident/run') {
      const script = query.script?.[0] ?? ''
      return answerWith((write, signal) => run.createTerminal({ sleep }).run(script, { write, signal }))
    }
    if (path !== '/incident/skip') return undefined
    await cluster.run(Math.min(Number(query.ms?.[0]), leftMs()))
    return answerWith(async () => 0)
  }

  const credentials = await createCredentials()
  const server = await serveCluster({ cluster, credentials, onRequest })
  const address = `127.0.0.1:${server.port}`
  writeFileSync(KUBECONFIG, kubeconfigText(credentials, server.port, run.namespace), { mode: 0o600 })
  await save()
  onReady()
  for (const signal of ['SIGTERM', 'SIGINT'])
    process.on(signal, () => {
      isOpen = false
    })

  for (let tickedMs = Date.now(), savedMs = tickedMs; isOpen && tickedMs - askedMs < END_AFTER_MS;) {
    const isPaused = tickedMs - askedMs > PAUSE_AFTER_MS || leftMs() <= 0
    await sleep(TICK_MS)
    const passedMs = Math.max(0, Math.min(Date.now() - tickedMs, MAX_TICK_MS))
    tickedMs = Date.now()
    if (!isPaused) await cluster.run(passedMs)
    if (Math.abs(tickedMs - savedMs) < SAVE_MS) continue
    savedMs = tickedMs
    if (!isPaused || !isWanted()) await save()
  }
  await save()
  await server.stop()
}

type Write = (text: string, stream: 'stdout' | 'stderr') => void

function answerWith(command: (write: Write, signal: AbortSignal) => Promise<number>): ApiResponse {
  return {
    kind: 'document',
    async send({ response }) {
      const gone = new AbortController()
      const send = (event: ControlEvent) => void response.write(`${JSON.stringify(event)}\n`)
      response.once('close', () => gone.abort())
      response.writeHead(200, { 'Content-Type': 'application/jsonl' }).flushHeaders()
      send({ exitCode: await command((text, stream) => send({ text, stream }), gone.signal) })
      response.end()
    },
  }
}
