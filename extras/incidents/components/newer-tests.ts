/**
 * A repair of a component must pass the tests of its step, and it holds whole files. The files of version 1.6 fail the
 * tests that were corrected or added since, through no fault of the player. So those tests do not count in a game with
 * the rules 1 or 2.
 */

/** By step: the titles of these tests. */
const NEWER_TESTS: Readonly<Record<string, readonly string[]>> = {
  '2.4': [
    'depends only on the tag if there is also a digest',
    'gets no hostPort, because it may be a template',
    'with externalIPs has traffic from outside, too',
  ],
  '4.5': ['changes no size when nothing of the change is left', 'lets no size fall below 0'],
  '6.10': ['reaches each pod only at its own number for a named port'],
}

/** @param failed the full titles of the tests that the repair fails */
export function failsOnlyNewerTests(step: string, failed: readonly string[], rules: number): boolean {
  const isNewer = (fullTitle: string) => NEWER_TESTS[step]?.some((title) => fullTitle.includes(title))
  return rules < 3 && failed.length > 0 && failed.every(isNewer)
}
