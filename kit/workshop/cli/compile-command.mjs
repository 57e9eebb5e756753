/**
 * Compiles a command's TypeScript into one file of JavaScript, which Node loads several times as fast. Later runs use the same file,
 * until a source changes.
 */
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

const KEPT_MS = 24 * 60 * 60 * 1000
/** Packages that consist of many small files, and use no other file of their own. Node takes a second to load them one by one. */
const BUNDLED_PACKAGES =
  /^(@noble|@peculiar|chalk|commander|dockerode|ip-address|js-yaml|listr2|protobufjs|reflect-metadata|tar-stream)(\/|$)/
/** Bundled CommonJS packages ask for `require`, which ES modules do not have. */
const REQUIRE =
  "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);"

/**
 * The file to run. Undefined if this folder is not writable, or lacks files that the command needs only for some of its options.
 *
 * @param {string} root the folder with package.json
 * @param {string} source the command's own file
 */
export async function compileCommand(root, source) {
  const folder = join(root, '.lab', 'commands')
  const file = join(folder, `${basename(source, '.ts')}.mjs`)
  if (isCurrent(file, root)) return file
  if (process.stderr.isTTY) process.stderr.write('Compiling this command …')
  try {
    const { outputFiles, sources } = await compile(root, source, folder)
    const made = { root, stamps: Object.fromEntries(sources.map((path) => [path, stampOf(root, path)])) }
    mkdirSync(folder, { recursive: true })
    removeOldParts(folder)
    for (const { path, contents } of outputFiles) if (path !== file) replace(path, contents)
    replace(file, `//${JSON.stringify(made)}\n${outputFiles.find(({ path }) => path === file)?.text}`)
    return file
  } catch {
    return undefined
  } finally {
    if (process.stderr.isTTY) process.stderr.write('\r\u001b[K')
  }
}

/** At once, because other processes may be loading it. @param {string} file @param {string | Uint8Array} contents */
function replace(file, contents) {
  const draft = `${file}.${process.pid}`
  writeFileSync(draft, contents)
  renameSync(draft, file)
}

/** A running command may still load parts of the version that it began with. @param {string} folder */
function removeOldParts(folder) {
  for (const name of readdirSync(folder)) {
    const path = join(folder, name)
    if (Date.now() - statSync(path).mtimeMs > KEPT_MS) rmSync(path, { force: true })
  }
}

/**
 * The first line of a compiled file names its sources, and the folder: in a copy of this folder, the code would still use the files of the original.
 *
 * @param {string} file
 * @param {string} root
 */
function isCurrent(file, root) {
  try {
    const text = readFileSync(file, 'latin1')
    const made = JSON.parse(text.slice('//'.length, text.indexOf('\n')))
    return made.root === root && Object.entries(made.stamps).every(([path, stamp]) => stampOf(root, path) === stamp)
  } catch {
    return false
  }
}

/** Changes with the file. @param {string} root @param {string} path */
function stampOf(root, path) {
  const stats = statSync(join(root, path), { throwIfNoEntry: false })
  return `${stats?.size} ${stats?.mtimeMs}`
}

/** @param {string} root @param {string} source @param {string} outdir */
async function compile(root, source, outdir) {
  const { build, stop } = await import('esbuild')
  const { smallDockerClient } = await import('#cluster/small-docker-client.mjs')
  const building = build({
    absWorkingDir: root,
    entryPoints: [source],
    outdir,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    // What a command imports only in some cases.
    splitting: true,
    write: false,
    metafile: true,
    platform: 'node',
    format: 'esm',
    target: 'node20',
    banner: { js: REQUIRE },
    // labs/tsconfig.json has `paths` for editors, which always show the learner's files. esbuild would follow them.
    tsconfigRaw: '{}',
    // All components' code, for a cluster in one process. Debuggers want its sources, so it is not compiled.
    external: ['./in-process.ts'],
    minifyWhitespace: true,
    legalComments: 'none',
    logLevel: 'silent',
    define: { 'import.meta.url': 'ownUrl', 'import.meta.dirname': 'ownFolder' },
    plugins: [{ name: 'own-places', setup: keepPlaces }, { name: 'packages', setup: leavePackages }, smallDockerClient],
  })
  const { outputFiles, metafile } = await building.finally(stop)
  const compiler = relative(root, fileURLToPath(import.meta.url))
  const own = Object.keys(metafile.inputs).filter((path) => !path.includes('node_modules/'))
  // npm writes its record anew whenever it changes a package.
  return { outputFiles, sources: [...own, 'package.json', 'node_modules/.package-lock.json', compiler] }
}

/** All other packages stay where they are. @param {import('esbuild').PluginBuild} build */
function leavePackages({ onResolve }) {
  onResolve({ filter: /^[@a-z]/ }, ({ path, importer, kind }) => {
    const isBundled = kind === 'entry-point' || importer.includes('node_modules') || BUNDLED_PACKAGES.test(path)
    return isBundled ? undefined : { path, external: true }
  })
}

/** Modules find files beside them, wherever their compiled code is. @param {import('esbuild').PluginBuild} build */
function keepPlaces({ onLoad }) {
  onLoad({ filter: /\.m?[jt]s$/ }, ({ path }) => {
    const text = readFileSync(path, 'utf8')
    if (!text.includes('import.meta.')) return undefined
    const [url, folder] = [pathToFileURL(path).href, dirname(path)].map((place) => JSON.stringify(place))
    return { contents: `const ownUrl=${url},ownFolder=${folder};${text}`, loader: 'ts' }
  })
}
