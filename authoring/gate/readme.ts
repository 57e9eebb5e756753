/** Writes the address of the site into the README, if package.json has one. */

const SITE = /(<!-- site -->\r?\n)[\s\S]*?(<!-- \/site -->)/

export function fillReadme(readme: string, site: string | undefined): string {
  const link = site ? `**Or install nothing: [start in your browser](<${site}>).**\n` : ''
  return readme.replace(SITE, (_, begin: string, end: string) => `${begin}${link}${end}`)
}
