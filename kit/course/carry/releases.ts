/** The commits that people have begun with, the newest first. Work on them keeps its points. */
export const RELEASES = ['df213787', '6e2b834a', 'bdf26312', '7865fecc', 'dbe8a5c', '7e68a58'] as const
export type Release = (typeof RELEASES)[number]
