/** The two buttons of the page "Start afresh". */
import { downloadWork } from './files.ts'
import { startAfresh } from './fresh-start.ts'
import { filesWithoutCopy } from './saved-work.ts'
import { pagesShareStorage } from './storage.ts'

const QUESTION =
  'Remove all your work and progress from this browser, also in other copies of this course on the same host? ' +
  'This cannot be undone. A download does not have your earlier versions.'
const NO_ACCESS =
  "Nothing was removed, because this browser does not let this page reach the other pages' data. " +
  'To begin without your work, open the site in a private window.'

onClick('download', () => {
  const { fileName, paths } = downloadWork()
  if (paths.length === 0) return 'There is nothing to download: you have not begun a lesson or changed a step.'
  return `Check that ${fileName} is among your downloads. "Open files" in a lesson or a step brings that work back.`
})

onClick('remove', () => {
  if (!pagesShareStorage) return NO_ACCESS
  const warning = filesWithoutCopy().length > 0 ? 'You have code that you have not downloaded.\n\n' : ''
  if (!confirm(warning + QUESTION)) return 'Nothing was removed.'
  startAfresh()
  return 'Your work is removed. All lessons, steps, puzzles and incidents begin anew.'
})

/** @param act returns the sentence to show below the button */
function onClick(id: string, act: () => string): void {
  document.getElementById(id)!.addEventListener('click', () => {
    const result = document.getElementById(`${id}-result`)!
    result.textContent = act()
    result.scrollIntoView({ block: 'center' })
  })
}
