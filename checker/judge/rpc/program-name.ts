/** The file that a sandbox runs. */
export const PROGRAM = 'program.mjs'
/** In the same folder as those of the lines. */
export const PROGRAM_FOLDER = 'program'

/** The folder that the bundler may read, next to it. */
export const TREE = 'tree'
/** In that folder: the module with which the bundle begins. */
export const ENTRY = 'entry.js'
/** In that folder: it has the name of the lab's folder. */
export const LAB_FILE = 'lab.txt'

export interface Bundle {
  readonly code: string
  /** The source map. It is empty if none was asked for. */
  readonly map: string
}
