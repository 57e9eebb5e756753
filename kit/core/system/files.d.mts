/** The types of `files.mjs`, for users of the package: their compiler does not read types from JavaScript. */
export function renameSync(from: string, to: string): void
export function rename(from: string, to: string): Promise<void>
export function syncDirectory(path: string): Promise<void>
export function symlinkOrPlaceholder(target: string, path: string): Promise<void>
export function withAllowedCharacters(path: string): string
