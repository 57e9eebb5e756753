/**
 * The code of a page as one text, to be written into the page. It does not wait, because a test that fails writes its
 * page at once.
 */
import { fileURLToPath } from 'node:url'
import { buildSync } from 'esbuild'
import { SETTINGS } from './bundle.mjs'

/** @param entry the page's main module */
export function bundlePage(entry: URL): string {
  const { outputFiles } = buildSync({ ...SETTINGS.page, entryPoints: [fileURLToPath(entry)], write: false })
  return outputFiles[0]!.text.replaceAll('</script', '<\\/script')
}
