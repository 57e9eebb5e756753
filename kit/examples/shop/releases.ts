/**
 * The shop that runs on the learner's cluster, as plain data. Its pretend images in the simulation and its real ones in
 * Docker are both made from this file, so they have the same names and behave alike.
 */

export interface ShopRelease {
  /** The tag of its image. */
  readonly version: number
  /** How long the program runs before it serves. */
  readonly startMs: number
  /** Without this environment variable, the program logs `missingVariableLine` and exits with code 1. */
  readonly needsVariable?: string
  /**
   * The program reads each of these from its variable, or from the file that NAME_FILE names. It opens its port at
   * once, and answers 503 until `startMs` have passed.
   */
  readonly settings?: readonly string[]
}

/** Of both its Deployment and its Service. */
export const SHOP = { namespace: 'default', name: 'shop' }
export const SHOP_PORT = 8080
/** The learner's manifest, from the folder of the kit. */
export const SHOP_MANIFEST = 'labs/shop.yaml'
/** The manifest that stands in for the learner's. */
export const OUR_SHOP_MANIFEST = 'kit/examples/shop/shop.yaml'

export const SHOP_RELEASES: readonly ShopRelease[] = [
  { version: 1, startMs: 0 },
  { version: 2, startMs: 8_000 },
  { version: 3, startMs: 0, needsVariable: 'CURRENCY' },
]

/** The release that incident 19 puts into production. The lessons do not use it. */
export const PRODUCTION_RELEASE = {
  version: 4,
  startMs: 12_000,
  settings: ['CURRENCY', 'PAYMENT_PASSWORD'],
} as const satisfies ShopRelease

export function shopImage(version: number): string {
  return `brain-and-muscle/shop:${version}`
}

export function missingVariableLine(name: string): string {
  return `Error: the environment variable ${name} is not set. Set it, for example to EUR.`
}

/** What the program of a release logs, and what it answers to a client that is no browser, before the name of its pod. */
export function linesOf({ version, needsVariable }: ShopRelease) {
  return {
    starting: `Socks & Co., version ${version}, is starting.`,
    missingVariable: missingVariableLine(needsVariable ?? ''),
    missingSetting: 'Error: the variable NAME is not set, and NAME_FILE names no file that this user may read.',
    loading: 'Loading the catalogue …',
    listening: `Listening on port ${SHOP_PORT}.`,
    open: 'The shop is open, with prices in',
    servedBy: `Socks & Co. version ${version}, served by`,
  }
}
