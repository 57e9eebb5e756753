/**
 * Vitest would keep compiled modules on the disk, and find them again by the text of their files. But our plugins give
 * the same file other texts and other imports, depending on whose code is judged.
 */
export const NO_MODULE_CACHE = { fsModuleCache: false } as const
