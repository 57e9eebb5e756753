/**
 * `npm test -- --all --share 2/4` runs the second of four shares, so that several machines can divide a long run.
 * The test files are dealt out like cards. A sweep that is too long for one machine runs in every share instead, and
 * deals out its cases with `inThisShare`.
 *
 * Tests run in processes of their own, so an environment variable names the share.
 */

export interface Share {
  /** From 1 to `count`. */
  readonly number: number
  readonly count: number
}

/** Undefined unless the text has the form "2/4". */
export function parseShare(text: string): Share | undefined {
  const [number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? []
  return number >= 1 && number <= count ? { number, count } : undefined
}

/** From now on, the tests that this process starts run only this share of their cases. Without one, they run all. */
export function chooseShare(share: Share | undefined): void {
  if (share) process.env.TEST_SHARE = `${share.number}/${share.count}`
  else delete process.env.TEST_SHARE
}

/** No case may need another one, because that may be in another share. */
export function inThisShare<Case>(cases: readonly Case[]): Case[] {
  const { number, count } = parseShare(process.env.TEST_SHARE ?? '') ?? { number: 1, count: 1 }
  return cases.filter((_, index) => index % count === number - 1)
}

/** @param read returns the text of a test file */
export function filesOfThisShare(paths: readonly string[], read: (path: string) => string): string[] {
  const sweeps = paths.filter((path) => read(path).includes("from '#testing/shares.ts'"))
  const others = paths.filter((path) => !sweeps.includes(path))
  return [...sweeps, ...inThisShare(others.toSorted())]
}
