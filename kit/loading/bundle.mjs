/**
 * Bundles modules with esbuild, for Node or for a page. Plain JavaScript, because commands are bundled before
 * TypeScript can be loaded.
 *
 * esbuild is loaded only when something is bundled. It works in a process of its own, which keeps some 190 MB: that
 * process ends with the last bundle.
 */

/** @typedef {import('esbuild').Plugin} Plugin */
/** @typedef {import('esbuild').OnLoadResult} OnLoadResult */
/** @typedef {import('esbuild').Metafile['inputs']} Inputs */
/** @typedef {import('esbuild').BuildFailure} BuildFailure */
/**
 * @typedef {object} Sources
 * @property {'node' | 'page'} runsIn
 * @property {string} [mine] the learner's labs, such as "3" or "1,4". Default: all solutions
 * @property {readonly string[]} [only] the learner's files that are used, from the root. Default: all of these labs
 * @property {ReadonlyMap<string, string>} [replaced] other texts for some files, by absolute path
 */

/** labs/tsconfig.json has `paths` for editors, which always show the learner's files. esbuild would follow them. */
export const WITHOUT_EDITOR_PATHS = { tsconfigRaw: '{}' }

/** @type {import('esbuild').BuildOptions} */
const COMMON = { ...WITHOUT_EDITOR_PATHS, bundle: true, legalComments: 'none', logLevel: 'silent' }

/** @type {Record<Sources['runsIn'], import('esbuild').BuildOptions>} */
export const SETTINGS = {
  node: { ...COMMON, platform: 'node', format: 'esm', target: 'node26' },
  page: { ...COMMON, platform: 'browser', format: 'iife', target: 'es2022' },
}

/** A banner for bundles with CommonJS packages: they ask for `require`, which ES modules do not have. */
export const REQUIRE =
  "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);"

let running = 0

/**
 * Writes nothing. Throws with the file and line of a syntax error.
 *
 * @param {Sources & import('esbuild').BuildOptions} options
 * @returns {Promise<{ text: string, files: import('esbuild').OutputFile[], sources: string[], inputs: Inputs }>}
 * `text` is that of the first script. `sources` are relative to `absWorkingDir`.
 */
export async function bundle({ runsIn, mine, only, replaced, plugins = [], ...options }) {
  const { build, stop } = await import('esbuild')
  const learners = mine ? [(await import('./component-sources.ts')).componentsPlugin(mine, only)] : []
  running++
  try {
    const { outputFiles, metafile } = await build({
      ...SETTINGS[runsIn],
      ...options,
      plugins: [...(replaced ? [replacing(replaced)] : []), ...learners, ...plugins],
      write: false,
      metafile: true,
    })
    const text = outputFiles.find(({ path }) => !path.endsWith('.map'))?.text ?? ''
    return { text, files: outputFiles, sources: Object.keys(metafile.inputs), inputs: metafile.inputs }
  } finally {
    if (--running === 0) await stop()
  }
}

/**
 * Throws with the file and line of a syntax error, as `bundle` would.
 *
 * @param {readonly string[]} paths
 * @param {ReadonlyMap<string, string>} texts by path
 */
export async function checkSyntax(paths, texts) {
  for (const sourcefile of paths.filter((path) => path.endsWith('.ts'))) {
    const contents = texts.get(sourcefile) ?? ''
    await bundle({ runsIn: 'node', bundle: false, stdin: { contents, sourcefile, loader: 'ts' } })
  }
}

/** @param {ReadonlyMap<string, string>} replaced @returns {Plugin} */
function replacing(replaced) {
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
