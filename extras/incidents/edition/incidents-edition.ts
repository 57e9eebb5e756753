/**
 * The incidents of an edition. The files with their causes and repairs are packed, as the solutions of the labs are.
 * Each file carries its own code, in a form that a page can unpack, too.
 */
import type { EditionFiles } from '#cli/edition/add-on-edition.ts'
import { MINIFIED, moduleOf, translate } from '#cli/edition/pack-solutions.ts'
import { kitVersion, VERSION_FILE } from '../kit-version.ts'

/** Only tests import these files, which play the repairs. */
const FOR_TESTS = /^extras\/incidents\/(.*\/)?test-(attempts|incident)\.ts$/
const WITH_ANSWERS = /^extras\/incidents\/((workloads|clusters|components)\/[^/]+|monday)\/.*\.ts$/

export async function prepareFiles(files: EditionFiles, root: string): Promise<void> {
  for (const path of files.keys()) if (FOR_TESTS.test(path)) files.delete(path)
  const withAnswers = [...files.keys()].filter((path) => WITH_ANSWERS.test(path))
  for (const [path, code] of await translate(root, withAnswers, MINIFIED)) {
    // esbuild writes only ASCII, which `btoa` needs.
    files.set(path, moduleOf(headOf(btoa(code)), path, code, String(files.get(path))))
  }
  files.set(VERSION_FILE, `${kitVersion(root)}\n`)
}

function headOf(packed: string): string {
  return `// @ts-nocheck
/** A packed file of an incident. There is nothing to read here: play it with "npm run incident". */
function part(_path, imports) {
  const packed = { exports: {} }
  new Function('require', 'module', atob('${packed}'))((name) => imports[name], packed)
  return packed.exports
}`
}
