/**
 * The judge and the bundler as one file of JavaScript each. They start for each lab of each submission, and to translate their hundred
 * modules each time took most of the processor time.
 */
import { join } from 'node:path'
import { replaceFile } from '#kit/system/files.mjs'
import { bundle } from '#loading/bundle.mjs'
import { ownPlaces } from '#loading/plugins/own-places.mjs'

/** From the root of a pristine tree, in which the judge also runs. */
export const JUDGE = 'checker/judge/judge-lab.mjs'
export const BUNDLER = 'checker/judge/rpc/bundle-submission.mjs'

/**
 * @param root of a pristine tree
 * @param tutorialJudge the path from the root of one more module, which the judge loads
 */
export async function buildJudge(root: string, tutorialJudge?: string): Promise<void> {
  await buildPrograms(root, [JUDGE, BUNDLER, ...(tutorialJudge ? [bundleOf(tutorialJudge)] : [])], root)
}

export function bundleOf(source: string): string {
  return source.replace(/ts$/, 'mjs')
}

/** @param programs places below `root`, and then below `outdir` */
export async function buildPrograms(root: string, programs: readonly string[], outdir: string): Promise<void> {
  const { files } = await bundle({
    runsIn: 'node',
    absWorkingDir: root,
    entryPoints: programs.map((path) => join(root, path.replace(/mjs$/, 'ts'))),
    outdir,
    outbase: root,
    outExtension: { '.js': '.mjs' },
    packages: 'external',
    plugins: [ownPlaces],
  })
  for (const { path, contents } of files) replaceFile(path, contents)
}
