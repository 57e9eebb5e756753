/**
 * Code in links. Reading a link changes nothing and runs nothing: the pages ask first.
 *
 * Both forms are released: `lab-3.4.html#code=<packed JSON>` and `index.html#run=<JSON>`. The JSON has texts by path.
 */

import { packText, unpackText } from '#pages/linker/chunk.ts'
import { isSmallFile, type Texts } from '../../course-data/lab-data.ts'
import { writtenTexts } from './saved-work.ts'
import { pagesShareStorage } from './storage.ts'

const CODE = '#code='
const RUN = '#run'
const RUN_SMALL = '#run-small'
/** Far more than all labs together. A short link can unpack to a thousand times its size. */
const MAX_LINK_BYTES = 2_000_000
const LAB_FILE = /^labs\/[\w-]+\/src\/([\w-]+\/)*[\w-]+\.ts$/

export const UNREADABLE_LINK = 'The code in the link cannot be read. Was the whole link copied?'

/** @param error from `textsInLink` */
export function whyUnreadable(error: unknown): string {
  return error instanceof ForeignLink ? error.message : UNREADABLE_LINK
}

/** A link that is whole, but that these pages have not made. */
class ForeignLink extends Error {}

/**
 * The address of the playground that runs a cluster with the written code. It contains the code if pages do not share
 * what they store.
 */
export function clusterAddress(isSmall = false): string {
  const files = Object.entries(writtenTexts()).filter(([path]) => isSmallFile(path) === isSmall)
  const withCode = `${RUN}=${encodeURIComponent(JSON.stringify(Object.fromEntries(files)))}`
  const withoutCode = isSmall ? RUN_SMALL : RUN
  return `playground.html${pagesShareStorage ? withoutCode : withCode}`
}

/** Whether the address asks for a cluster with the reader's own code. */
export function asksForCluster(): boolean {
  return location.hash === RUN || asksForSmallCluster()
}

export function asksForSmallCluster(): boolean {
  return location.hash === RUN_SMALL
}

/** The files that the address offers for the cluster, if there are any. Throws if the link is damaged. */
export function clusterTextsInLink(): Texts | undefined {
  if (!location.hash.startsWith(`${RUN}=`)) return undefined
  return parseTexts(decodeURIComponent(location.hash.slice(RUN.length + 1)))
}

/** The address of this page, with these files in it. It is sent to no server. */
export async function linkTo(texts: Texts): Promise<string> {
  return `${location.href.split(/[?#]/)[0]}${CODE}${encodeURIComponent(await packText(JSON.stringify(texts)))}`
}

/** The files that the address offers for the editor, if there are any. Rejects if the link is damaged. */
export async function textsInLink(): Promise<Texts | undefined> {
  if (!location.hash.startsWith(CODE)) return undefined
  const packed = decodeURIComponent(location.hash.slice(CODE.length))
  const json = await unpackText(packed, MAX_LINK_BYTES).catch((error: unknown) => {
    throw error instanceof RangeError
      ? new ForeignLink('The link cannot be read: it has more than 2 MB of code.')
      : error
  })
  return parseTexts(json)
}

export function removeCodeFromAddress(): void {
  if (location.hash.startsWith(CODE)) history.replaceState(null, '', location.href.split('#')[0])
}

function parseTexts(json: string): Texts {
  const texts: unknown = JSON.parse(json)
  const isFile = ([path, text]: [string, unknown]) => LAB_FILE.test(path) && typeof text === 'string'
  if (typeof texts !== 'object' || texts === null || !Object.entries(texts).every(isFile)) {
    throw new ForeignLink('The link cannot be read: it contains something other than files of a lab.')
  }
  return texts as Texts
}
