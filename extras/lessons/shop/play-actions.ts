/** Plays commands on a shop without a person: the set-up of a lesson, and its answer. */
import { isOpen } from './conditions.ts'
import { type Action, APPLY, BEGIN } from './exercise.ts'
import { Shop, type ShopOptions } from './shop.ts'

/** The time that a person might leave between two commands. */
const PAUSE_MS = 8_000
/** How long a command, or the last goal, may take. Components that poll are slow. */
const TIMEOUT_MS = 120_000

/** Returns the shop as the learner finds it. */
export async function openShop(options: ShopOptions): Promise<Shop> {
  const { manifest, setUp = [APPLY] } = options.exercise
  const shop = await Shop.create(options)
  shop.manifest = manifest
  await playActions(shop, setUp)
  shop.observed.acts.length = 0
  shop.manifest = manifest
  shop.admit()
  return shop
}

export interface PlayedCommand {
  readonly command: string
  readonly printed: string
  /** Undefined if the cluster was stopped before the command had ended. */
  readonly exitCode: number | undefined
}

export async function playAnswer(shop: Shop, actions: readonly Action[]): Promise<PlayedCommand[]> {
  await shop.pass(PAUSE_MS)
  const played = await playActions(shop, actions)
  const endMs = shop.cluster.elapsedMs + TIMEOUT_MS
  // Time alone reaches no goal that needs a fault to be started.
  const waitsForState = () => !shop.isDone && 'missing' in shop.goals[shop.reached]!
  await passWhile(shop, () => waitsForState() && shop.cluster.elapsedMs < endMs)
  return played
}

async function playActions(shop: Shop, actions: readonly Action[]): Promise<PlayedCommand[]> {
  const played: PlayedCommand[] = []
  for (const action of actions) {
    if (typeof action !== 'string') {
      shop.manifest = action.manifest
      continue
    }
    if (action === BEGIN) await letSettle(shop)
    const output: string[] = []
    const exitCode = await shop.runToEnd(action, (text) => output.push(text), TIMEOUT_MS)
    played.push({ command: action, printed: output.join(''), exitCode })
    await passWhile(shop, () => shop.isInFault)
    await passFor(shop, PAUSE_MS)
  }
  return played
}

/** A person starts a fault when all pods are ready, and the customers reach them. */
async function letSettle(shop: Shop): Promise<void> {
  const endMs = shop.cluster.elapsedMs + TIMEOUT_MS
  await passWhile(shop, () => isOpen(shop, 1) !== undefined && shop.cluster.elapsedMs < endMs)
  await passFor(shop, 2 * PAUSE_MS)
}

function passFor(shop: Shop, ms: number): Promise<void> {
  const endMs = shop.cluster.elapsedMs + ms
  return passWhile(shop, () => shop.cluster.elapsedMs < endMs)
}

async function passWhile(shop: Shop, isWanted: () => boolean): Promise<void> {
  while (isWanted() && !shop.halt) {
    await shop.pass(1_000)
  }
}
