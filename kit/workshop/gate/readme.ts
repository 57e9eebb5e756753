/** Writes the address of the site into the README, if package.json has one. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readAddresses } from '#course/addresses.ts'

const SITE = /(<!-- site -->\r?\n)[\s\S]*?(<!-- \/site -->)/

/** Returns whether the README has changed. */
export function writeReadme(root: string): boolean {
  const path = join(root, 'README.md')
  const readme = readFileSync(path, 'utf8')
  const filled = fillReadme(readme, readAddresses(root).site)
  if (filled !== readme) writeFileSync(path, filled)
  return filled !== readme
}

export function fillReadme(readme: string, site: string | undefined): string {
  const link = site ? `**Or install nothing: [start in your browser](<${site}>).**\n` : ''
  return readme.replace(SITE, (_, begin: string, end: string) => `${begin}${link}${end}`)
}
