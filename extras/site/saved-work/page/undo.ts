/** One click takes a replacement of files back. What it replaces in turn is kept as an earlier version. */
import { button } from '#pages/elements.ts'
import { readFile, replaceFile } from './saved-work.ts'

/**
 * Call it before the files are replaced. Afterwards, the result gives a button if some work was replaced, or else none.
 */
export function prepareUndo(paths: readonly string[], onUndo: () => void): () => HTMLElement[] {
  const earlier = paths.map((path) => ({ path, file: readFile(path) }))
  const undo = () => {
    for (const { path, file } of earlier) replaceFile(path, file, 'an undo')
    onUndo()
  }
  return () => {
    const hasReplacedWork = earlier.some(({ path, file }) => file && file.text !== readFile(path)?.text)
    return hasReplacedWork ? [button('Undo', undo, { id: 'undo' })] : []
  }
}
