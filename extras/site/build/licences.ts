/** The scripts of the site contain the code of packages, whose licences demand that their notices come with each copy. */
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'

const NOTICE = /^(licen[cs]e|notice|copying)(\.\w+|-\w+)?$/i
const OPENING = 'The scripts of this site contain code of some of the following packages, which the kit depends on.'

interface Manifest {
  readonly name: string
  readonly license?: string
  readonly dependencies?: Readonly<Record<string, string>>
}

/** Lists all packages that the kit needs, and not only those in the scripts, so that no bundle can be forgotten. */
export function licencesText(root: string): string {
  const folders = new Set([root])
  const sections = new Set<string>()
  // It grows while it is read.
  for (const folder of folders) {
    const manifest: Manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    sections.add(sectionOf(folder, manifest))
    for (const name of Object.keys(manifest.dependencies ?? {})) {
      const installed = findPackage(name, folder)
      if (installed) folders.add(installed)
    }
  }
  return [OPENING, ...sections].join('\n\n')
}

function sectionOf(folder: string, { name, license = 'unknown' }: Manifest): string {
  const notices = readdirSync(folder, { withFileTypes: true }).filter((each) => each.isFile() && NOTICE.test(each.name))
  const texts = notices.map((each) => readFileSync(join(folder, each.name), 'utf8').trim())
  return [`===== ${name} (${license}) =====`, ...texts].join('\n\n')
}

function findPackage(name: string, from: string): string | undefined {
  // Without the slash, Node would look for no package that has the name of one of its own modules.
  const places = createRequire(join(from, 'package.json')).resolve.paths(`${name}/`) ?? []
  const folder = places.map((place) => join(place, name)).find((each) => existsSync(join(each, 'package.json')))
  return folder && realpathSync(folder)
}
