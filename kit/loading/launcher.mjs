/**
 * Starts a bundled program. A copy of this file, `etcd.mjs`, runs the bundle `etcd.js` beside it.
 *
 * To compile its bundle is most of the work of a component's start. So V8's compiled code is kept in `etcd.cache` for the next start.
 * Stack traces name the sources, but the source map is parsed only for the first trace that somebody reads.
 */
import { createRequire, SourceMap } from 'node:module'

// `import` would load all parts of these modules, also those that nobody uses.
const require = createRequire(import.meta.url)
const { createHash } = require('node:crypto')
const { readFileSync, renameSync, writeFileSync } = require('node:fs')
const { basename, resolve } = require('node:path')
const { fileURLToPath } = require('node:url')
const { Script } = require('node:vm')

/** By then, a component has run the functions of its start, and V8 has not dropped their code again. */
const SAVE_AFTER_MS = 10_000
const DIGEST_BYTES = 32

const bundleFile = fileURLToPath(import.meta.url).replace(/\.mjs$/, '.js')
const bundle = readFileSync(bundleFile)
const cacheFile = placeOfCache()

const script = new Script(bundle.toString(), { filename: bundleFile, cachedData: readCache() })
// V8 rejects the code of another version of Node.
if (script.cachedDataRejected !== false) saveCacheLater()
mapStackTraces(readFileSync(`${bundleFile}.map`))
await script.runInThisContext()(require, import.meta.url)

/** The clusters of a run of `npm test` share their compiled code. */
function placeOfCache() {
  const runFolder = process.env.TEST_RUN_FOLDER
  if (!runFolder) return bundleFile.replace(/\.js$/, '.cache')
  return resolve(runFolder, `${basename(bundleFile, '.js')}-${bundle.length}.cache`)
}

/** V8 would accept the code of another bundle with the same length, and crash on a damaged file. The digest finds both. */
function readCache() {
  try {
    const cache = readFileSync(cacheFile)
    const code = cache.subarray(DIGEST_BYTES)
    return digestOf(code).equals(cache.subarray(0, DIGEST_BYTES)) ? code : undefined
  } catch {
    return undefined
  }
}

function saveCacheLater() {
  const timer = setTimeout(save, SAVE_AFTER_MS).unref()
  process.once('exit', save)

  function save() {
    clearTimeout(timer)
    process.off('exit', save)
    const code = script.createCachedData()
    try {
      // Three members of etcd may do this at the same time.
      writeFileSync(`${cacheFile}.${process.pid}`, Buffer.concat([digestOf(code), code]))
      renameSync(`${cacheFile}.${process.pid}`, cacheFile)
    } catch {
      // The next start compiles the bundle again.
    }
  }
}

/** @param {Buffer} code */
function digestOf(code) {
  return createHash('sha256').update(bundle).update(code).digest()
}

/** @param {Buffer} mapText is read at the start, because a learner's next edit replaces the file */
function mapStackTraces(mapText) {
  /** @type {SourceMap | undefined} */
  let map
  /** @param {NodeJS.CallSite} site */
  const describe = (site) => {
    if (site.getFileName() !== bundleFile) return String(site)
    map ??= new SourceMap(JSON.parse(mapText.toString()))
    const [line, column] = [site.getLineNumber() ?? 1, site.getColumnNumber() ?? 1]
    const origin = map.findOrigin(line, column)
    if (!('fileName' in origin)) return String(site)
    const { fileName, lineNumber, columnNumber } = origin
    const source = `${resolve(bundleFile, '..', decodeURIComponent(fileName))}:${lineNumber}:${columnNumber}`
    return String(site).replace(`${bundleFile}:${line}:${column}`, () => source)
  }
  Error.prepareStackTrace = (error, sites) =>
    [Error.prototype.toString.call(error), ...sites.map(describe)].join('\n    at ')
}
