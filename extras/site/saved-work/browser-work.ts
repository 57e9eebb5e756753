/**
 * The file of a download with the work that has no place in the kit's folder. Only a browser opens it: `npm run import`
 * and the checker leave it aside. Its format is released data.
 */
import type { StepStatus } from '#course/runner/outcomes/outcome.ts'
import type { SavedFile, Texts } from '../course-data/lab-data.ts'
import { areTexts, isObject } from './cluster-work.ts'

export const BROWSER_WORK_FILE = 'labs/browser-work.json'

export interface BrowserWork {
  /** By the id of a step. */
  readonly steps: Readonly<Record<string, { readonly status: StepStatus; readonly result?: unknown }>>
  /** The files outside `labs/`: the manifests of shop lessons, the files of incidents and terminals, and the lines of puzzles. */
  readonly files: Readonly<Record<string, SavedFile>>
  /** The entries of the storage, by their keys after `kit.incident.`. */
  readonly incidents: Texts
  /** The playground's clusters, as earlier versions. */
  readonly clusters: readonly { readonly path: string; readonly text: string }[]
  /** The entries of the storage, by their keys after `kit.puzzle.`. */
  readonly puzzles: Texts
}

/** Throws if the text is no such file. A damaged entry costs only itself. */
export function parseBrowserWork(text: string): BrowserWork {
  const work: unknown = JSON.parse(text)
  if (!isObject(work)) throw new Error('it is damaged')
  const isText = (entry: unknown) => typeof entry === 'string'
  const isFile = (entry: unknown, path: string) => !path.startsWith('labs/') && hasTexts(entry, 'text', 'stub')
  return {
    steps: wholeEntries(work.steps, (entry) => isObject(entry) && isText(entry.status)),
    files: wholeEntries(work.files, isFile),
    incidents: wholeEntries(work.incidents, isText),
    clusters: Array.isArray(work.clusters) ? work.clusters.filter((entry) => hasTexts(entry, 'path', 'text')) : [],
    puzzles: wholeEntries(work.puzzles, isText),
  }
}

/** Names the kinds of work that it has, for a message. */
export function describeBrowserWork({ steps, files, incidents, clusters, puzzles }: BrowserWork): string[] {
  const hasFileIn = (folder: string) => Object.keys(files).some((path) => path.startsWith(folder))
  const kinds = {
    'results of steps': Object.keys(steps).length > 0,
    'manifests of shop lessons': hasFileIn('shop/'),
    'files of terminals': hasFileIn('terminals/'),
    incidents: Object.keys(incidents).length > 0,
    'clusters of the playground': clusters.length > 0,
    puzzles: Object.keys(puzzles).length > 0 || hasFileIn('puzzles/'),
  }
  return Object.entries(kinds).flatMap(([kind, isThere]) => (isThere ? kind : []))
}

function wholeEntries<Entry>(part: unknown, isWhole: (entry: unknown, name: string) => boolean): Record<string, Entry> {
  const entries = isObject(part) ? Object.entries(part) : []
  return Object.fromEntries(entries.filter(([name, entry]) => isWhole(entry, name))) as Record<string, Entry>
}

function hasTexts(entry: unknown, ...fields: string[]): boolean {
  return areTexts(entry) && fields.every((field) => field in entry)
}
