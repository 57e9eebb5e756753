/** The commit of each release by its version, the newest first. docs/maintaining.md lists what is kept for each. */
export const COMMIT_OF_VERSION = {
  '2.1.0': '53c5c5b6',
  '2.0.0': 'd33c09c1',
  '1.6.0': 'c2d25fa0',
  '1.5.0': '7c9aae8b',
  '1.4.0': 'df58f901',
  '1.3.0': '202c6e95',
  '1.2.0': '827ad346',
  '1.1.0': 'ab5af62c',
  '1.0.0': '9e4acb12',
  '0.12.0': '2ad227ea',
  '0.11.0': 'f01e143c',
  '0.10.0': '0f647503',
  '0.9.0': '50903fef',
  '0.8.0': 'd796a670',
  '0.7.0': '2dae8ae9',
  '0.6.0': 'e8ec336a',
  '0.5.0': '53904300',
  '0.4.0': 'df213787',
  '0.3.0': '7865fecc',
  '0.2.0': 'dbe8a5c',
  '0.1.0': '7e68a58',
} as const

export const RELEASES = Object.values(COMMIT_OF_VERSION)
export type Release = (typeof RELEASES)[number]

/** The commits whose stubs are recorded: the releases, and one more commit that people could download. */
export const RECORDED_STUBS = [...RELEASES, 'bdf26312'] as const
export type RecordedCommit = (typeof RECORDED_STUBS)[number]

/** Releases that need no record of their own. */
export const SAME_STUBS: Partial<Record<RecordedCommit, RecordedCommit>> = {
  '53c5c5b6': 'd33c09c1',
  df58f901: 'ab5af62c',
  '202c6e95': 'ab5af62c',
  '827ad346': 'ab5af62c',
  e8ec336a: '2dae8ae9',
}

/** The commits that a download may be of. The stubs of 6e2b834a are those of df213787. */
export const DOWNLOADS = [...RECORDED_STUBS, '6e2b834a'] as const
