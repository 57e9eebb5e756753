/** The version of the kit as people name it, such as "0.10.0". Its one home is package.json. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'

export function versionNumber(): string {
  return (JSON.parse(readFileSync(join(repositoryRoot, 'package.json'), 'utf8')) as { version: string }).version
}
