/**
 * Bundles entries of kit/cluster/programs with esbuild. Aliases decide here which labs come from the learner and which from the solutions.
 *
 * A bundle is a script that consists of one function, because Node 20 can keep the compiled code of a script, but not that of a module.
 * `programs/launcher.mjs` calls the function.
 */
import { copyFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build, type Plugin, stop } from 'esbuild'
import { embedSchemas } from '#kit/api/schemas/embed-schemas.ts'
import { componentsPlugin } from '#kit/component-sources.ts'
import type { Program } from './components.ts'
import { smallDockerClient } from './small-docker-client.mjs'

export interface BundleOptions {
  readonly programs: readonly Program[]
  /** Gets `<program>.mjs`, and the files that it needs. */
  readonly directory: string
  readonly mine: string | undefined
  /** Other texts for some files, by path: tests make wrong programs of them. */
  readonly replaced?: ReadonlyMap<string, string>
}

const PROGRAM_SOURCES = fileURLToPath(new URL('./programs/', import.meta.url))

let building = 0

/** esbuild works in a process of its own, which keeps some 190 MB for as long as we run: it ends with the last bundle. */
export async function buildPrograms({ programs, directory, mine, replaced }: BundleOptions): Promise<void> {
  building++
  try {
    await build({
      entryPoints: Object.fromEntries(programs.map((program) => [program, program])),
      outdir: directory,
      bundle: true,
      platform: 'node',
      // The only format in which a learner's file may use `await` outside of functions.
      format: 'esm',
      target: 'node20',
      conditions: ['module', 'node'],
      banner: { js: "(async function (require, launcherUrl) { 'use strict';" },
      footer: { js: '})' },
      define: { 'import.meta.url': 'launcherUrl' },
      plugins: [
        withoutImportsAndExports,
        componentsPlugin(mine),
        embedSchemas,
        smallDockerClient,
        ...(replaced ? [replacing(replaced)] : []),
      ],
      sourcemap: 'linked',
      sourcesContent: false,
      minifyWhitespace: true,
      legalComments: 'none',
      logLevel: 'silent',
    })
  } finally {
    if (--building === 0) await stop()
  }
  for (const program of programs) copyFileSync(join(PROGRAM_SOURCES, 'launcher.mjs'), join(directory, `${program}.mjs`))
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

function replacing(replaced: ReadonlyMap<string, string>): Plugin {
  return {
    name: 'replacing',
    setup({ onLoad }) {
      onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const contents = replaced.get(path)
        return contents === undefined ? undefined : { contents, loader: 'ts' }
      })
    },
  }
}
