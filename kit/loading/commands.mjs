/**
 * Bundles a command into a few files of JavaScript. Node could run its sources, but Windows is slow to open hundreds of
 * files: docs/benchmarks.md has the figures.
 */

import { readdirSync, rmSync, statSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { replaceFile } from '#kit/system/files.mjs'
import { isScreen } from '#kit/system/screen.mjs'
import { bundle, REQUIRE } from './bundle.mjs'
import { ensureCurrent } from './cache.mjs'
import { ownPlaces } from './plugins/own-places.mjs'
import { smallDockerClient } from './plugins/small-docker-client.mjs'

/** Whether this code runs as a part of a compiled command. The bundler puts a value in the place of the variable. */
export const IS_COMPILED = process.env.IS_COMPILED_COMMAND === 'true'

const KEPT_MS = 24 * 60 * 60 * 1000
/**
 * Packages that consist of many small files, and use no other file of their own. Node takes a second to load them one
 * by one.
 */
const BUNDLED_PACKAGES =
  /^(@noble|@peculiar|chalk|dockerode|ip-address|js-yaml|protobufjs|reflect-metadata|tar-stream)(\/|$)/
const NOT_WRITABLE = ['EACCES', 'EPERM', 'EROFS', 'ENOTDIR', 'ENOSPC']

/**
 * The file to run. Undefined if the command must run from its sources: this folder is not writable, or lacks files that
 * only some options of the command need.
 *
 * @param {string} root the folder with package.json
 * @param {string} source the command's own file
 */
export async function compileCommand(root, source) {
  // Each bundle has the path of its source, because files in different folders may have the same name.
  const folder = join(root, '.lab', 'commands', dirname(relative(root, source)))
  const name = basename(source, '.ts')
  try {
    await ensureCurrent({ record: join(folder, `${name}.json`), root }, () => compile(root, source, folder))
    return join(folder, `${name}.mjs`)
  } catch (error) {
    const { code = '', errors } = /** @type {NodeJS.ErrnoException & Partial<import('./bundle.mjs').BuildFailure>} */ (
      error
    )
    const lacksFiles = errors?.every(({ text }) => text.startsWith('Could not resolve'))
    if (lacksFiles || NOT_WRITABLE.includes(code)) return undefined
    throw error
  }
}

/** @param {string} root @param {string} source @param {string} folder */
async function compile(root, source, folder) {
  const parts = `${basename(source, '.ts')}.parts`
  // A running command may have left its progress in this line.
  if (isScreen(process.stderr)) process.stderr.write('\r\u001b[KCompiling this command …')
  const { files, sources } = await bundle({
    runsIn: 'node',
    absWorkingDir: root,
    entryPoints: [source],
    outdir: folder,
    outExtension: { '.js': '.mjs' },
    // What a command imports only in some cases.
    splitting: true,
    chunkNames: `${parts}/[name]-[hash]`,
    define: { 'process.env.IS_COMPILED_COMMAND': '"true"' },
    banner: { js: REQUIRE },
    // All components' code, for a cluster in one process. Debuggers want its sources, so it is not compiled.
    external: ['./in-process.ts'],
    minifyWhitespace: true,
    plugins: [ownPlaces, otherPackagesStay, smallDockerClient],
  }).finally(() => isScreen(process.stderr) && process.stderr.write('\r\u001b[K'))
  // The entry is the first. It must not be there before its parts.
  for (const { path, contents } of files.toReversed()) replaceFile(path, contents)
  const writtenMs = statSync(folder).mtimeMs
  if (files.length > 1) removeOldParts(join(folder, parts), writtenMs)
  return sources
}

/**
 * A running command may still load parts of the version that it began with.
 *
 * @param {string} folder
 * @param {number} nowMs by the clock of the file system, which may differ from ours
 */
function removeOldParts(folder, nowMs) {
  for (const name of readdirSync(folder)) {
    const path = join(folder, name)
    const savedMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0
    if (nowMs - savedMs > KEPT_MS) rmSync(path, { force: true })
  }
}

/** @type {import('esbuild').Plugin} */
const otherPackagesStay = {
  name: 'other-packages-stay',
  setup({ onResolve }) {
    onResolve({ filter: /^[@a-z]/ }, ({ path, importer, kind }) => {
      const isBundled = kind === 'entry-point' || importer.includes('node_modules') || BUNDLED_PACKAGES.test(path)
      return isBundled ? undefined : { path, external: true }
    })
  },
}
