/**
 * Where this copy of the kit is published: `homepage` and `repository` in package.json. Whoever publishes it sets them.
 *
 * Without them, nothing links to the site or to the repository.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

export interface Addresses {
  /** It ends with a slash. */
  readonly site: string | undefined
  readonly repository: string | undefined
  /** Where a fault of the kit can be reported. */
  readonly reports: string | undefined
  /** The version of the kit that such a report names. */
  readonly version: string
}

interface PackageFields {
  readonly version: string
  readonly homepage?: string
  readonly repository?: string | { readonly url?: string }
}

export function readAddresses(root: string): Addresses {
  const fields = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as PackageFields
  const source = typeof fields.repository === 'object' ? fields.repository.url : fields.repository
  const repository = webAddress('repository', source?.replace(/^git\+|\.git$/g, ''))
  const site = webAddress('homepage', fields.homepage)
  return {
    site: site && `${site}/`,
    repository,
    reports: repository && `${repository}/issues`,
    version: fields.version,
  }
}

function webAddress(field: string, value: string | undefined): string | undefined {
  if (!value) return undefined
  if (/^https?:\/\/[^\s"<>]+$/.test(value)) return value.replace(/\/+$/, '')
  throw new Error(`The field ${field} of package.json must be an address that begins with https://. It is "${value}".`)
}
