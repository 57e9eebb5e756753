/** The path of a saved file as its owner knows it. The folders that keep the pages' files apart are only for the storage. */

const FOLDER_OF_PAGE = /^(terminals|shop)\/[^/]+\/|^incidents\/[^/]+\/\d+\/(terminal\/|code\/)?/

export function shownPath(path: string): string {
  return path.startsWith('puzzles/') ? 'Your lines' : path.replace(FOLDER_OF_PAGE, '')
}
