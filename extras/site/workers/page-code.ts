/** Bundles the script of a page, together with the code that its Workers start from. */
import { join } from 'node:path'
import { bundle } from '#loading/bundle.mjs'

const PAGES = join(import.meta.dirname, '..')

/**
 * @param entry a path relative to `extras/site`
 * @param constants the values that the code declares but does not define
 */
export async function pageCode(entry: string, constants: Readonly<Record<string, unknown>> = {}): Promise<string> {
  const codeOf = async (file: string, values: Readonly<Record<string, unknown>> = {}) => {
    const define = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, JSON.stringify(value)]))
    return (await bundle({ runsIn: 'page', entryPoints: [join(PAGES, file)], minify: true, define })).text
  }
  return codeOf(entry, { ...constants, WORKER_CODE: await codeOf('workers/page/worker.ts') })
}
