/**
 * `fileKeyRef`: a variable comes from a file that an init container has written into an `emptyDir` volume. The file has
 * lines such as `NAME='value'`. Only the single quotes are special, so a value may have several lines.
 *
 * Source: KEP-3721; kubernetes `pkg/kubelet/util/env/env_util.go`.
 */
import { readFile } from 'node:fs/promises'
import { openInside, pathOf } from '../volumes/open-inside.ts'
import { ContainerConfigError } from './config-error.ts'

const MAX_BYTES = 1024 * 1024
/** An empty line, a comment, or a variable. As in a shell, a space after `=` means that the value is empty. */
const ENTRY = /[ \t]*(?:#.*|([^=\s]+)=(?:'([^']*)'[ \t]*(?:#.*)?|[ \t].*))?\r?(?:\n|$)/y

/** The first value with this name. Empty if there is none. */
export function valueInEnvFile(text: string, key: string): string {
  const entries = new RegExp(ENTRY)
  while (entries.lastIndex < text.length) {
    const entry = entries.exec(text)
    // The error does not show the line, because it may contain a password.
    if (!entry) throw new ContainerConfigError("couldn't parse env file")
    if (entry[1] === key) return entry[2] ?? ''
  }
  return ''
}

/** A pod has written this file. So it may be a link to a file of the node, a pipe, or huge. */
export async function readEnvFile(volume: string, path: string): Promise<string> {
  const file = await openInside(volume, path, false).catch((cause: unknown) => {
    throw new ContainerConfigError(`env file "${path}" is missing, or leads outside its volume`, { cause })
  })
  try {
    const stats = await file.stat()
    if (!stats.isFile() || stats.size > MAX_BYTES) {
      throw new ContainerConfigError(`env file "${path}" must be a regular file of at most 1Mi`)
    }
    return await readFile(pathOf(file), 'utf8').catch(({ code }: NodeJS.ErrnoException) => {
      throw new ContainerConfigError(`env file "${path}" cannot be read: ${code}`)
    })
  } finally {
    await file.close()
  }
}
