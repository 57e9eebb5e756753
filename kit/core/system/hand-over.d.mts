/** The types of `hand-over.mjs`, for users of the package: their compiler does not read types from JavaScript. */
export function handOver(
  home: string,
  paths: readonly string[],
  isIncluded?: (path: string, isFolder: boolean) => boolean,
): void
export function handOverCaches(root: string): void
