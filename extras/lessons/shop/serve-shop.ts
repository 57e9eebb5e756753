/**
 * The shop in a Worker or a process of its own, which can be ended if the learner's code does not come back. The page
 * and the terminal ask it the same questions.
 */

import { describeError } from '#kit/contracts/log.ts'
import type { Sample } from '#shop/traffic.ts'
import { isApplied } from '#simulation/terminal/kubectl/is-applied.ts'
import { type FileChange, type SavedTexts, SharedFiles } from '#simulation/terminal/shared-files.ts'
import type { ComponentName } from './components.ts'
import { MANIFEST } from './exercise.ts'
import { EXERCISES } from './exercises/list.ts'
import type { OwnFile } from './own-files.ts'
import { openShop, playAnswer } from './play-actions.ts'
import type { Shop } from './shop.ts'
import { followShop, type ShopView } from './view.ts'

export interface ComponentFile {
  readonly component: ComponentName
  /** From the repository's root. */
  readonly path: string
  readonly text: string
}

export interface ShopToPlay {
  /** The id of the lesson. */
  readonly id: string
  /** The part of the course. In part two, etcd has three members. */
  readonly part: 1 | 2
  readonly files: readonly ComponentFile[]
}

export type ShopRequest =
  | ({ readonly do: 'open' } & ShopToPlay)
  /** Plays the lesson's answer. */
  | ({ readonly do: 'rehearse' } & ShopToPlay)
  /** The answer is the next view. */
  | { readonly do: 'pass'; readonly ms: number }
  /** The command goes on while time passes. The answer is its end. `files` are the other files that a page has saved. */
  | { readonly do: 'run'; readonly script: string; readonly manifest: string; readonly files?: SavedTexts | undefined }
  | { readonly do: 'interrupt' }
  | { readonly do: 'complete'; readonly line: string; readonly files?: SavedTexts | undefined }

export type ShopSign =
  | { readonly output: string; readonly stream: 'stdout' | 'stderr' }
  | { readonly fileChanges: readonly FileChange[] }
  | { readonly isAlive: true }

export interface CommandEnd {
  readonly exitCode: number
  /** A command can have changed it. */
  readonly manifest: string
  /** Whether the cluster has that manifest. */
  readonly isApplied: boolean
}

export interface Rehearsal {
  /** Why the answer has not reached all goals. */
  readonly failure: string | undefined
  /** Their times count from the first fault. */
  readonly visits: readonly Sample[]
}

export interface ShopHost {
  load(file: ComponentFile): Promise<OwnFile>
  say(sign: ShopSign): void
}

const SIGN_EVERY_MS = 1_000

/** Returns the function that answers requests. */
export function serveShop({ load, say }: ShopHost): (request: ShopRequest) => Promise<unknown> {
  let shop: Shop
  let sharedFiles: SharedFiles
  let nextView: () => ShopView
  let command = new AbortController()
  // Code that never waits keeps this timer from firing.
  setInterval(() => say({ isAlive: true }), SIGN_EVERY_MS)
  say({ isAlive: true })

  async function open({ id, part, files }: ShopToPlay): Promise<Shop> {
    const own = await Promise.all(files.map(load))
    const cluster = { etcd: part === 2 ? 'raft' : 'quick' } as const
    return openShop({ exercise: EXERCISES[id]!, cluster, files: own })
  }

  function reportFiles(): void {
    const fileChanges = sharedFiles.changes()
    if (fileChanges.length > 0) say({ fileChanges })
  }

  async function run(script: string, manifest: string): Promise<CommandEnd> {
    command = new AbortController()
    shop.manifest = manifest
    const write = (output: string, stream: 'stdout' | 'stderr') => {
      reportFiles()
      say({ output, stream })
    }
    const exitCode = await shop.run(script, { write, signal: command.signal })
    reportFiles()
    const notes = sharedFiles.notes()
    if (notes) say({ output: notes, stream: 'stderr' })
    return { exitCode, manifest: shop.manifest, isApplied: isApplied(shop.cluster, shop.manifest) }
  }

  return async (request) => {
    switch (request.do) {
      case 'open':
        shop = await open(request)
        sharedFiles = new SharedFiles(shop.terminal.files, (name) => name !== MANIFEST)
        nextView = followShop(shop)
        return undefined
      case 'rehearse':
        return open(request)
          .then((played) => rehearse(played, request.id))
          .catch((error: unknown): Rehearsal => ({ failure: describeError(error), visits: [] }))
      case 'pass':
        await shop.pass(request.ms)
        reportFiles()
        return nextView()
      case 'run':
        if (request.files) sharedFiles.take(request.files)
        return run(request.script, request.manifest)
      case 'interrupt':
        return command.abort()
      case 'complete':
        if (request.files) sharedFiles.take(request.files)
        return shop.terminal.complete(request.line)
    }
  }
}

async function rehearse(shop: Shop, id: string): Promise<Rehearsal> {
  await playAnswer(shop, EXERCISES[id]!.answer)
  const faultMs = shop.announcements[0]?.atMs ?? 0
  const visits = shop.customers.since(0).map((visit) => ({ ...visit, atMs: visit.atMs - faultMs }))
  const why = shop.halt?.reason ?? shop.observed.mistake?.text ?? shop.missing
  return { failure: shop.isDone ? undefined : (why ?? 'The cluster has stopped answering.'), visits }
}
