/**
 * Whose file an import leads to: the solution's or the learner's. Node, Vite, bundles and pages all ask here.
 *
 * It works on paths alone. All of them are relative to the repository's root, and written with `/`.
 */
import { withStandIns } from './stand-ins.ts'

export interface Import {
  /** As it is written: `./queue.ts`, `#scheduler/queue.ts`. */
  readonly specifier: string
  readonly importer: string
  /** The file that it leads to by package.json, which knows only the solutions. */
  readonly target: string
}

const OF_SOLUTION = /^solutions\/([^/]+)\//
const OF_LEARNER = /^labs\/([^/]+)\/src\//

/**
 * The learner's file if there is one, otherwise the solution's. So a solution that stands in works with the learner's
 * other files.
 *
 * @param hasWritten whether the learner has this file, and wants it used
 */
export function whoseFile({ specifier, importer, target }: Import, hasWritten: (path: string) => boolean): string {
  const solution = solutionFile(target)
  if (!OF_SOLUTION.test(solution)) return target
  // A learner's file imports its stand-ins by the path of the solution.
  const namesSolution = solution === target && specifier.startsWith('.') && !OF_SOLUTION.test(importer)
  const own = solution.replace(OF_SOLUTION, 'labs/$1/src/')
  return !namesSolution && hasWritten(own) ? own : solution
}

/** Whether code can import a file with this name. */
export function isCodeFile(path: string): boolean {
  return /\.([cm]?[jt]s|[jt]sx|json)$/.test(path)
}

/** `solutions/03-scheduler/queue.ts` for `labs/03-scheduler/src/queue.ts`. Other paths stay as they are. */
export function solutionFile(path: string): string {
  return path.replace(OF_LEARNER, 'solutions/$1/')
}

/** The text of a learner's file as it runs: the solution stands in for the parts that are not written. */
export function completedFile(path: string, text: string): string {
  const up = '../'.repeat(path.split('/').length - 1)
  return withStandIns(text, `${up}${solutionFile(path)}`)
}
