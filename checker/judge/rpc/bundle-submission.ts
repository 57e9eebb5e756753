/**
 * A program for a sandbox that bundles a submission's component into one file: the learner's files, the given code that they use, and
 * the driver or the tests. esbuild only reads the learner's code and does not run it.
 *
 * It reads the folder `tree`, which `bundler.ts` fills before each request. In a sandbox, there is nothing else to
 * read. Without a sandbox, only the checks below protect other files.
 *
 * A learner's file can import other files of the learner, the component's given code, `#kit/…` and Node's own modules. Any other import, such as a
 * solution, becomes a module that throws an error. So does a file that does not parse: only its importers fail.
 */

import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, relative, sep } from 'node:path'
import { mayImport } from '#loading/allowed-imports.ts'
import { type BuildFailure, bundle, type OnLoadResult, type Plugin, REQUIRE } from '#loading/bundle.mjs'
import { pathOfImport, withEndingOnDisk, withSlashes } from '#loading/component-sources.ts'
import { LAB_OF } from '#loading/lab-of.ts'
import { embedSchemas } from '#loading/plugins/embed-schemas.ts'
import { givenBeside, RAFT, RAFT_BESIDE } from './beside.ts'
import { knowErrorsOf } from './component-errors.ts'
import { withThrowingAssignments } from './constant-assignments.ts'
import { openPipe } from './pipe.ts'
import { type Bundle, ENTRY, LAB_FILE, PROGRAM, PROGRAM_FOLDER, TREE } from './program-name.ts'
import { throwingModule } from './throwing-module.ts'

const [, program = '', pipes = ''] = process.argv
const tree = join(dirname(realpathSync(program)), TREE)
const lab = readFileSync(join(tree, LAB_FILE), 'utf8')
const component = Object.entries(LAB_OF).find(([, folder]) => folder === lab)?.[0]
const src = join(tree, 'labs', lab, 'src')
const rpcFolder = join(tree, 'checker/judge/rpc')
const packages = join(createRequire(realpathSync(program)).resolve('esbuild/package.json'), '../..')
/** Files that do not parse, with the reason. */
const broken = new Map<string, { readonly text: string; readonly line: number; readonly column: number }>()
/** The new texts of files that assign to a constant. */
const rewritten = new Map<string, string>()
/** The names that our code imports from a learner's file, and that the file does not export. */
const missing = new Map<string, readonly string[]>()
const NO_EXPORT = /^No matching export in "(.+)" for import "(\w+)"$/

async function bundleSubmission(): Promise<Bundle> {
  const { hasSourceMap } = JSON.parse(readFileSync(join(tree, 'package.json'), 'utf8')) as { hasSourceMap: boolean }
  for (const repairs of [broken, rewritten, missing]) repairs.clear()
  for (;;) {
    try {
      const { text, files } = await bundle({
        runsIn: 'node',
        absWorkingDir: tree,
        entryPoints: [join(tree, ENTRY)],
        // No file is written. The path decides how the source map refers to the sources, which have the same relative paths in the judge's tree.
        outfile: join(tree, 'judge', PROGRAM_FOLDER, PROGRAM),
        sourcemap: hasSourceMap && 'external',
        sourcesContent: false,
        banner: { js: REQUIRE },
        plugins: [embedSchemas, submission],
      })
      return { code: text, map: files.find(({ path }) => path.endsWith('.map'))?.text ?? '' }
    } catch (error) {
      const known = countRepairs()
      const { errors = [] } = error as BuildFailure
      for (const path of new Set(errors.flatMap(({ location }) => location?.file ?? []))) {
        const ofFile = errors.filter(({ location }) => location?.file === path)
        if (isInside(src, join(tree, path))) noteErrors(join(tree, path), ofFile)
        else noteMissingExports(ofFile)
      }
      if (countRepairs() === known) throw error
    }
  }
}

function countRepairs(): number {
  return broken.size + rewritten.size + [...missing.values()].flat().length
}

/** At home, such an import is undefined, and fails only the tests that use it. */
function noteMissingExports(errors: BuildFailure['errors']): void {
  for (const { text } of errors) {
    const [, path, name] = NO_EXPORT.exec(text) ?? []
    if (!path || !name) continue
    const file = join(tree, path)
    missing.set(file, [...new Set(missing.get(file)).add(name)])
  }
}

/** A file is rewritten at most once. If that does not help, it counts as broken. */
function noteErrors(file: string, errors: BuildFailure['errors']): void {
  const source = readFileSync(file, 'utf8')
  const accepted = rewritten.has(file) ? source : withThrowingAssignments(source, errors)
  const { text, location } = errors.at(-1)!
  if (accepted === source) broken.set(file, { text, line: location!.line, column: location!.column + 1 })
  else rewritten.set(file, accepted)
}

const submission: Plugin = {
  name: 'submission',
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^submission:files$/ }, () => ({ path: 'files', namespace: 'submission' }))
    onLoad({ filter: /^files$/, namespace: 'submission' }, () => ({ contents: filesModule(), resolveDir: src }))
    // Given code of the kubelet can connect to a container engine, which does not exist in a sandbox.
    onResolve({ filter: /^dockerode$/ }, ({ path }) => ({ path, namespace: 'absent' }))
    onLoad({ filter: /./, namespace: 'absent' }, () => ({ contents: 'module.exports = class {}', loader: 'js' }))
    onResolve({ filter: /./ }, ({ path, importer }) => {
      if (!isInside(src, importer)) return undefined
      const fromRoot = withSlashes(relative(tree, importer))
      const specifier = withEndingOnDisk(path, fromRoot, tree)
      if (!mayImport(specifier, withSlashes(relative(src, importer)), lab)) return { path, namespace: 'refused' }
      return specifier === path ? undefined : { path: join(tree, pathOfImport(specifier, fromRoot)) }
    })
    onLoad({ filter: /./, namespace: 'refused' }, ({ path }) => throwing(`a submission cannot import ${path}`))
    // Any loaded file must be in one of these folders.
    onLoad({ filter: /./ }, ({ path }) => {
      if (isInside(src, path)) return learnersFile(path)
      return isInside(tree, path) || isInside(packages, path) ? undefined : throwing(`a submission cannot read ${path}`)
    })
  },
}

function learnersFile(path: string): OnLoadResult | undefined {
  const name = relative(src, path)
  const problem = broken.get(path)
  if (problem) {
    const { text, line, column } = problem
    return { contents: throwingModule(`${name}:${line}:${column}: ${text}`, 'SyntaxError', line, column), loader: 'js' }
  }
  if (!existsSync(path)) return throwing(`${name} is missing`)
  if (!rewritten.has(path) && !missing.has(path)) return undefined
  const added = (missing.get(path) ?? []).map((each) => `var missing$${each}; export { missing$${each} as ${each} }`)
  return { contents: [rewritten.get(path) ?? readFileSync(path, 'utf8'), ...added].join('\n'), loader: 'ts' }
}

function throwing(message: string): OnLoadResult {
  return { contents: throwingModule(message), loader: 'js' }
}

function filesModule(): string {
  const paths = readdirSync(src, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.ts'))
  const entries = paths.map((path) => {
    const name = path.split(sep).join('/')
    return `${JSON.stringify(name)}: () => import(${JSON.stringify(`./${name}`)})`
  })
  for (const path of givenBeside(lab)) {
    const file = path === RAFT ? join(rpcFolder, RAFT_BESIDE) : `#${component}/${path}`
    entries.push(`${JSON.stringify(path)}: () => import(${JSON.stringify(file)})`)
  }
  return [...knowErrorsOf(lab, rpcFolder), `export const files = { ${entries.join(', ')} }`].join('\n')
}

function isInside(folder: string, file: string): boolean {
  const path = relative(folder, file)
  return path !== '' && !path.startsWith('..') && !path.includes(`..${sep}`)
}

const pipe = openPipe(pipes, 'submission')
while (pipe.receive() !== undefined) {
  const answer = await bundleSubmission().catch((error: Error) => ({ error: error.message }))
  pipe.send(JSON.stringify(answer))
}
process.exit(0)
