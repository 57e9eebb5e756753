/** The releases, the newest first. CONTRIBUTING.md lists what is kept for each. */
export const RELEASES = [
  '50903fef',
  'd796a670',
  '2dae8ae9',
  'e8ec336a',
  '53904300',
  'df213787',
  '7865fecc',
  'dbe8a5c',
  '7e68a58',
] as const
export type Release = (typeof RELEASES)[number]

/** The commits whose stubs are recorded: the releases, and one more commit that people could download. */
export const RECORDED_STUBS = [...RELEASES, 'bdf26312'] as const
export type RecordedCommit = (typeof RECORDED_STUBS)[number]

/** Releases that need no record of their own. */
export const SAME_STUBS: Partial<Record<RecordedCommit, RecordedCommit>> = { e8ec336a: '2dae8ae9' }

/** The commits that a download may be of. The stubs of 6e2b834a are those of df213787. */
export const DOWNLOADS = [...RECORDED_STUBS, '6e2b834a'] as const
