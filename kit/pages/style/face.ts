/**
 * The face of the site: its mark, its type, and the picture for shared links. All of it is in the site's own folder.
 */
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'

/** The brain above, and three nodes below it. */
const ICON = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32">
<path d="M6 12v10M16 12v10M26 12v10" stroke="#8b97b1" stroke-width="2"/>
<rect x="1" y="2" width="30" height="12" rx="5" fill="#3566d6"/>
<g fill="#e0732d"><rect x="1" y="20" width="9" height="10" rx="3"/><rect x="11.5" y="20" width="9" height="10" rx="3"/>
<rect x="22" y="20" width="9" height="10" rx="3"/></g>
</svg>
`
/** The licence of the fonts asks that it comes with them. */
const FROM_PACKAGES = {
  'fonts/inter.woff2': '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2',
  'fonts/inter-italic.woff2': '@fontsource-variable/inter/files/inter-latin-wght-italic.woff2',
  'fonts/inter-licence.txt': '@fontsource-variable/inter/LICENSE',
  'fonts/jetbrains-mono.woff2': '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2',
  'fonts/jetbrains-mono-licence.txt': '@fontsource-variable/jetbrains-mono/LICENSE',
  'fonts/source-serif.woff2': '@fontsource/source-serif-4/files/source-serif-4-latin-400-normal.woff2',
  'fonts/source-serif-italic.woff2': '@fontsource/source-serif-4/files/source-serif-4-latin-400-italic.woff2',
  'fonts/source-serif-bold.woff2': '@fontsource/source-serif-4/files/source-serif-4-latin-600-normal.woff2',
  'fonts/source-serif-licence.txt': '@fontsource/source-serif-4/LICENSE',
}
/** The picture in the preview of a shared link. An edition does not have it. */
const PREVIEW = 'docs/front-page.png'

export function faceFiles(root: string): Map<string, string | Buffer> {
  const { resolve } = createRequire(join(root, 'package.json'))
  const files = new Map<string, string | Buffer>([['icon.svg', ICON]])
  for (const [name, source] of Object.entries(FROM_PACKAGES)) files.set(name, readFileSync(resolve(source)))
  if (existsSync(join(root, PREVIEW))) files.set('preview.png', readFileSync(join(root, PREVIEW)))
  return files
}

/** For a page outside the site: replaces the addresses of the fonts in these styles with their data. */
export function withFontsInside(styles: string, root: string): string {
  const files = faceFiles(root)
  return styles.replace(/url\("(fonts\/[\w-]+\.woff2)"\)/g, (_address, name: string) => {
    return `url("data:font/woff2;base64,${files.get(name)!.toString('base64')}")`
  })
}
