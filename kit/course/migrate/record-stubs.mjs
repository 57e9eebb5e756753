/**
 * `record-stubs.mjs <commit>` writes the stubs of a release for `released-stubs.ts`, and adds the names of its given
 * files to the list for `homes.ts`. Needs the repository's history.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'

const commit = process.argv[2] ?? 'HEAD'
/** @param {string[]} args */
const git = (...args) => execFileSync('git', args, { cwd: import.meta.dirname, encoding: 'utf8', maxBuffer: 2 ** 28 })

const paths = git('ls-tree', '-r', '--full-tree', '--name-only', commit, 'labs')
  .split('\n')
  .filter((path) => /^labs\/[^/]+\/src\/.*\.ts$/.test(path))
const texts = Object.fromEntries(paths.map((path) => [path.slice('labs/'.length), git('show', `${commit}:${path}`)]))
const packed = brotliCompressSync(JSON.stringify(texts), {
  params: { [constants.BROTLI_PARAM_QUALITY]: 11, [constants.BROTLI_PARAM_LGWIN]: 24 },
})
writeFileSync(join(import.meta.dirname, `stubs-${commit}.json.br`), packed)
console.log(`${paths.length} files, ${packed.length} bytes`)

const list = join(import.meta.dirname, 'released-files.json.br')
const known = JSON.parse(brotliDecompressSync(readFileSync(list)).toString('utf8'))
const given = git('ls-tree', '-r', '--full-tree', '--name-only', commit)
  .split('\n')
  .filter((path) => /^(kit\/core|labs\/[^/]+\/given)\/.*(?<!\.test)\.ts$/.test(path))
writeFileSync(list, brotliCompressSync(JSON.stringify([...new Set([...known, ...given])].sort())))
