/**
 * Bundles the programs of a cluster. Eleven processes that each compile TypeScript would take the first seconds of a
 * cluster's life.
 *
 * A bundle is a script that consists of one function, because `launcher.mjs` decides when V8's compiled code is kept,
 * and `node:vm` offers that only for scripts. The launcher calls the function.
 */

import { readFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { basename, join, relative } from 'node:path'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { replaceFile } from '#kit/system/files.mjs'
import { listFolder } from '#kit/system/junk-files.ts'
import { bundle, type Plugin } from './bundle.mjs'
import { ensureCurrent } from './cache.mjs'
import { hashOf, type OwnTexts, readOwnTexts } from './own-texts.ts'
import { embedSchemas } from './plugins/embed-schemas.ts'
import { smallDockerClient } from './plugins/small-docker-client.mjs'
import { testRunFolder } from './test-run-folder.mjs'

export interface BundleOptions {
  /** Names of files in kit/cluster/programs, without the ending. */
  readonly programs: readonly string[]
  /** Gets `<program>.mjs`, and the files that it needs. With `mine`, `<program>.own.json` has its `BundledCode`. */
  readonly directory: string
  readonly mine: string | undefined
  /** The learner's files that are used, from the root. Default: all of `mine`. */
  readonly only?: readonly string[] | undefined
  /** The learner's code. Default: as it is on the disk. */
  readonly texts?: OwnTexts | undefined
  /** Other texts for some files, by path: tests make wrong programs of them. */
  readonly replaced?: ReadonlyMap<string, string>
}

const PROGRAM_SOURCES = join(root, 'kit/cluster/programs')
const RECORD = 'sources.json'

/**
 * Makes the bundles only if the directory has none of the same sources. Throws with the file and line of a syntax
 * error.
 */
export async function ensurePrograms(options: BundleOptions): Promise<void> {
  const { programs, directory, mine, only, replaced, texts = readOwnTexts(mine) } = options
  const variant = JSON.stringify([programs, mine, only, hashOf(JSON.stringify([...texts])), [...(replaced ?? [])]])
  const ensureIn = (folder: string, make: () => Promise<readonly string[]>) =>
    ensureCurrent({ record: join(folder, RECORD), root, variant }, make)
  const runFolder = mine || replaced ? undefined : testRunFolder()
  await ensureIn(directory, async () => {
    if (!runFolder) return writePrograms({ ...options, texts }, directory)
    // Tests start dozens of clusters with the same programs. A source map has the way from its directory to the root.
    const shared = join(runFolder, 'programs', hashOf(JSON.stringify([root, variant, relative(directory, root)])))
    const sources = await ensureIn(shared, () => writePrograms({ ...options, texts }, shared))
    for (const file of programs.flatMap((program) => [`${program}.js`, `${program}.js.map`, `${program}.mjs`])) {
      replaceFile(join(directory, file), readFileSync(join(shared, file)))
    }
    return sources
  })
}

/** Bundles the programs for their directory, writes them to `target`, and returns their sources. */
async function writePrograms(options: BundleOptions & { texts: OwnTexts }, target: string): Promise<string[]> {
  const { programs, directory, mine, only, replaced, texts } = options
  // It brings a parser, which a cluster of solutions does not need.
  const own = mine ? (await import('./plugins/own-code.ts')).ownCode({ mine, only, texts }) : undefined
  const { files, sources, inputs } = await bundle({
    runsIn: 'node',
    replaced,
    absWorkingDir: root,
    entryPoints: Object.fromEntries(programs.map((program) => [program, program])),
    outdir: directory,
    conditions: ['module', 'node'],
    banner: { js: "(async function (require, launcherUrl) { 'use strict';" },
    footer: { js: '})' },
    define: { 'import.meta.url': 'launcherUrl' },
    inject: own ? [join(import.meta.dirname, 'own-code-reporter.ts')] : [],
    plugins: [...(own ? [own.plugin] : []), withoutImportsAndExports, embedSchemas, smallDockerClient],
    sourcemap: 'linked',
    sourcesContent: false,
    // A debugger without source maps shows the bundle's lines.
    minifyWhitespace: !own,
  })
  for (const { path, contents } of files) replaceFile(join(target, basename(path)), contents)
  const launcher = readFileSync(join(import.meta.dirname, 'launcher.mjs'))
  for (const program of programs) {
    replaceFile(join(target, `${program}.mjs`), launcher)
    if (!own) continue
    const { text } = files.find(({ path }) => basename(path) === `${program}.js`)!
    replaceFile(join(target, `${program}.own.json`), JSON.stringify(own.codeIn(text, `entry:${program}`, inputs)))
  }
  // The schemas are computed from files that the bundler does not see.
  return [...sources, ...entriesOf('kit/core/api/schemas')]
}

function entriesOf(folder: string): string[] {
  return listFolder(join(root, folder), { recursive: true }).map((path) => join(folder, path))
}

/** A function cannot have them. So the entry only loads the program, and Node's own modules come from `require`. */
const withoutImportsAndExports: Plugin = {
  name: 'without-imports-and-exports',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^[a-z-]+$/ }, ({ path, kind }) =>
      kind === 'entry-point' ? { path, namespace: 'entry' } : undefined,
    )
    onLoad({ filter: /./, namespace: 'entry' }, ({ path }) => ({
      contents: `import './${path}.ts'`,
      resolveDir: PROGRAM_SOURCES,
    }))
    onResolve({ filter: /^(node:)?[a-z0-9_/]+$/ }, ({ path, kind }) =>
      isBuiltin(path) && kind !== 'require-call' ? { path, namespace: 'builtin' } : undefined,
    )
    onLoad({ filter: /./, namespace: 'builtin' }, ({ path }) => ({ contents: `module.exports = require('${path}')` }))
  },
}
