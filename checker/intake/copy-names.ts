/**
 * The names that browsers, file managers and platforms give to a second file of the same name.
 *
 * | who | name |
 * |---|---|
 * | Chrome, Edge; Firefox | `queue (1).ts`; `queue(1).ts` |
 * | Safari, Canvas | `queue-1.ts` |
 * | macOS; Windows | `queue 2.ts`, `queue copy.ts`; `queue - Copy.ts` |
 * | a browser that saves code as text | `queue.ts.txt`, `queue.ts (1).txt` |
 */

const MARK = String.raw`(?: ?\(\d+\)|[ -]\d\d?|(?: -)? copy)`
const MARKS_OF_FILE = new RegExp(String.raw`${MARK}{1,4}\.ts$`, 'i')
const MARKS_OF_FOLDER = new RegExp(`${MARK}{1,4}$`, 'i')
const TEXT_ENDING = new RegExp(String.raw`(?<=\.ts)${MARK}?\.txt$`, 'i')

export const CODE = new RegExp(String.raw`\.ts(${MARK}?\.txt)?$`)
export const JSON_FILE = new RegExp(String.raw`\.json(${MARK}?\.txt)?$`, 'i')
export const ARCHIVE = new RegExp(String.raw`\.(zipx?|tar|t[gx]z|tar${MARK}?\.(gz|xz|bz2|zst)|rar|7z)$`, 'i')
const BACKUP = /(?<!\p{L})(old|older|bak|backups?|orig|original|previous)(?!\p{L})/iu

/** `ann` for `ann.zip` and `ann.json` */
export function withoutExtension(name: string): string {
  return name.normalize('NFC').replace(ARCHIVE, '').replace(JSON_FILE, '')
}

/** True for the parts of `src_old/queue.ts` and `src/queue.bak.ts`. */
export function isBackup(path: readonly string[]): boolean {
  return path.some((part) => BACKUP.test(part))
}

/** `queue.ts` for `queue.ts (1).txt` */
export function withoutTextEnding(path: string): string {
  return path.replace(TEXT_ENDING, '')
}

/** `queue.ts` for `queue (1).ts` */
export function originalFile(path: string): string {
  return path.replace(MARKS_OF_FILE, '.ts')
}

/** `labs` for `labs (1)` */
export function originalFolder(name: string): string {
  return name.replace(MARKS_OF_FOLDER, '')
}

/** 2 for `labs (2).zip`, and 0 for an original. A later download has a higher number. */
export function copyNumber(path: string): number {
  const [, inBrackets, atEnd] = [...path.matchAll(/\((\d+)\)|[ -](\d\d?)\.[a-z.]+$/gi)].at(-1) ?? []
  return Number(inBrackets ?? atEnd ?? 0)
}
