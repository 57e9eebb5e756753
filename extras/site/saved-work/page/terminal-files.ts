/**
 * The files of a page's terminal. They are saved like those of any editor, and not with a cluster. So they outlive the
 * cluster and the page, and a rewritten file costs no copy of the cluster.
 */
import type { FileChange } from '#simulation/terminal/shared-files.ts'
import type { Texts } from '../../course-data/lab-data.ts'
import type { ClusterWork } from '../cluster-work.ts'
import { overwriteFile, replaceFile, saveFile, textsIn } from './saved-work.ts'

export class TerminalFiles {
  readonly #folder: string

  /** @param folder the paths of the saved files begin with this. By default, each page has its own */
  constructor(folder = `terminals/${location.pathname.replace(/^.*\/|\.html$/g, '')}/`) {
    this.#folder = folder
  }

  /** By name. */
  read(): Texts {
    return textsIn(this.#folder)
  }

  /** Whether a path of the saved work belongs to this terminal. */
  includes(path: string): boolean {
    return path.startsWith(this.#folder)
  }

  save(changes: readonly FileChange[]): void {
    for (const [name, text] of changes) overwriteFile(this.#folder + name, text)
  }

  /** Leaves no earlier versions. Without a text, the file is removed. */
  saveDraft(name: string, text: string | undefined): void {
    saveFile(this.#folder + name, text === undefined ? undefined : { text, stub: '' })
  }

  /** Up to release 2.0, a saved cluster had the terminal's files in it. This saves them as files, and returns the rest. */
  takeFrom<Work extends ClusterWork>({ terminalFiles = {}, ...rest }: Work): Omit<Work, 'terminalFiles'> {
    for (const [name, text] of Object.entries(terminalFiles))
      replaceFile(this.#folder + name, { text, stub: '' }, 'the file of a saved cluster')
    return rest
  }
}
