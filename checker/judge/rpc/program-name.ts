/** The file that a sandbox runs. */
export const PROGRAM = 'program.mjs'
/** In the same folder as those of the lines. */
export const PROGRAM_FOLDER = 'program'

/** The folder that the bundler may read, next to it. */
export const TREE = 'tree'

export interface Bundle {
  readonly code: string
  /** The source map. */
  readonly map: string
}
