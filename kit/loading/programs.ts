/**
 * Bundles the programs of a cluster. Eleven processes that each compile TypeScript would take the first seconds of a
 * cluster's life.
 *
 * A bundle is a script that consists of one function, because Node 20 can keep the compiled code of a script, but not
 * that of a module. `launcher.mjs` calls the function.
 */
import { readFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { join } from 'node:path'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { bundle, type Plugin } from './bundle.mjs'
import { ensureCurrent, replaceFile } from './cache.mjs'
import { embedSchemas } from './plugins/embed-schemas.ts'
import { smallDockerClient } from './plugins/small-docker-client.mjs'

export interface BundleOptions {
  /** Names of files in kit/cluster/programs, without the ending. */
  readonly programs: readonly string[]
  /** Gets `<program>.mjs`, and the files that it needs. */
  readonly directory: string
  readonly mine: string | undefined
  /** The learner's files that are used, from the root. Default: all of `mine`. */
  readonly only?: readonly string[] | undefined
  /** Other texts for some files, by path: tests make wrong programs of them. */
  readonly replaced?: ReadonlyMap<string, string>
}

const PROGRAM_SOURCES = join(root, 'kit/cluster/programs')

/**
 * Makes the bundles only if the directory has none of the same sources. Throws with the file and line of a syntax
 * error.
 */
export async function ensurePrograms({ programs, directory, mine, only, replaced }: BundleOptions): Promise<void> {
  const variant = JSON.stringify([programs, mine, only, [...(replaced ?? [])]])
  await ensureCurrent({ record: join(directory, 'sources.json'), root, variant }, async () => {
    const { files, sources } = await bundle({
      runsIn: 'node',
      mine,
      only,
      replaced,
      absWorkingDir: root,
      entryPoints: Object.fromEntries(programs.map((program) => [program, program])),
      outdir: directory,
      conditions: ['module', 'node'],
      banner: { js: "(async function (require, launcherUrl) { 'use strict';" },
      footer: { js: '})' },
      define: { 'import.meta.url': 'launcherUrl' },
      plugins: [withoutImportsAndExports, embedSchemas, smallDockerClient],
      sourcemap: 'linked',
      sourcesContent: false,
      minifyWhitespace: true,
    })
    for (const { path, contents } of files) replaceFile(path, contents)
    const launcher = readFileSync(join(import.meta.dirname, 'launcher.mjs'))
    for (const program of programs) replaceFile(join(directory, `${program}.mjs`), launcher)
    // The schemas are computed from files that the bundler does not see, and a new file of a learner may replace a
    // solution's.
    return [...sources, ...entriesOf('kit/core/api/schemas'), ...(mine ? entriesOf('labs') : [])]
  })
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
