/** What an add-on does for an edition. `extras/list.mjs` names its module under the key `edition`. */
import { loadAddOns } from '../launch/add-ons.ts'
import type { Choices } from './choices.ts'

/** By path from the edition's root. */
export type EditionFiles = Map<string, string | Buffer>

/** The exports of such a module. */
export interface AddOnEdition {
  /**
   * Removes, packs and adds files. At first, `files` has a plain copy of the add-on's folder, without its tests and
   * without `authoring`, `edition` and `grading`.
   *
   * @param root the kit that the edition is made of
   */
  prepareFiles(files: EditionFiles, root: string, choices: Choices): void | Promise<void>
  /** A sentence that tells the teacher what the choices mean for this add-on. */
  describeChoices?(choices: Choices): string
}

export function loadAddOnEditions(): Promise<AddOnEdition[]> {
  return loadAddOns<AddOnEdition>('edition')
}
