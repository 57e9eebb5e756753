/** Bundles the examination with both our components and the learner's, so that each run can choose between them. */
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import { bundle, REQUIRE } from '#loading/bundle.mjs'
import { embedSchemas } from '#loading/plugins/embed-schemas.ts'
import { withWatchedLoops } from '#loading/watch-loops.ts'

/** By path from the root: the text of each file that is examined. */
export type ExamFiles = ReadonlyMap<string, string>

/** @param outfile where the returned text will be. Its source map needs that */
export async function bundleExam(files: ExamFiles, outfile: string): Promise<string> {
  const paths = [...files.keys()]
  const loaders = paths.map((path) => `${JSON.stringify(path)}: () => import(${JSON.stringify(`./${path}`)})`)
  const contents = `import { serveRuns } from '#shop/exam/serve-runs.ts'\nserveRuns({ ${loaders.join(', ')} })`
  const { text } = await bundle({
    runsIn: 'node',
    mine: 'all',
    // The small files are imported by their paths, so the usual imports still lead to ours.
    only: paths.filter((path) => !path.includes('/src/small-')),
    replaced: new Map([...files].map(([path, code]) => [join(repositoryRoot, path), withWatchedLoops(path, code)])),
    stdin: { contents, resolveDir: repositoryRoot, sourcefile: 'exam.ts', loader: 'ts' },
    outfile,
    // The Raft is loaded before all else, and may have a loop at its top level.
    banner: { js: `${REQUIRE} globalThis.startLoop = () => () => {};` },
    plugins: [embedSchemas],
    sourcemap: 'inline',
    sourcesContent: false,
  })
  return text
}
