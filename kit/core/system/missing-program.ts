import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/**
 * Whether a program could not be started because there is none. If the PATH has a folder that this user may not read, as
 * after a plain `su`, the system reports EACCES instead of ENOENT.
 */
export function isMissingProgram(error: unknown, program: string): boolean {
  const code = (error as NodeJS.ErrnoException | undefined)?.code
  if (code !== 'EACCES' || program.includes('/')) return code === 'ENOENT'
  return (process.env.PATH ?? '').split(delimiter).every((folder) => !existsSync(join(folder, program)))
}
