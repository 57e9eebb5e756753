/** For each chapter with switches, the script that has its recorded runs and makes its figures follow the switches. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { LAST_PART_FILES } from '#course/guides/reading-path.ts'
import { readRecording, recordingFile } from '#course/switches/blocks.ts'
import { bundlePage } from '#loading/bundle-page.ts'
import { idOf } from '#pages/switches/switches-html.ts'
import { lazy, type Recipes } from '../course-data/recipes.ts'

/** The runs are in a script, because a page that was opened as a file may load no other data. */
export function switchesScripts(root: string): Recipes {
  const code = lazy(() => bundlePage(new URL('./page/main.ts', import.meta.url)))
  const script = (chapter: string) => {
    const data = JSON.stringify({ id: idOf(chapter), recording: readRecording(root, chapter) })
    // The page to print loads the scripts of all chapters, so each has a scope of its own.
    return `{\nconst CHAPTER = ${data};\n${code()}}\n`
  }
  const chapters = LAST_PART_FILES.filter((chapter) => existsSync(join(root, recordingFile(chapter))))
  return new Map(chapters.map((chapter) => [`switches-${idOf(chapter)}.js`, () => script(chapter)]))
}
