/** The files from which an edition, a workshop and an autograder all begin. Each of them takes its own part of `labs`. */
import { ADD_ONS } from '#extras/list.mjs'
import { KIT_FOLDERS, listKitFiles } from '#kit/kit-folders.ts'

const LIST = 'extras/list.mjs'
/** As at the top of the repository, these folders are only for work on the kit itself. */
const FOR_AUTHORS = /^extras\/[^/]+\/(authoring|tests)\//

/** The paths of all files in the kit's folders, without the labs, the tests, and the tools for authors. */
export function codeFiles(root: string): string[] {
  // An add-on that is not in the list could not pack its answers.
  const filesIn = (folder: string) =>
    folder === 'extras'
      ? [LIST, ...ADD_ONS.flatMap((addOn) => listKitFiles(root, addOn.folder))]
      : listKitFiles(root, folder)
  return KIT_FOLDERS.filter((folder) => folder !== 'labs')
    .flatMap(filesIn)
    .filter((path) => !FOR_AUTHORS.test(path))
}
