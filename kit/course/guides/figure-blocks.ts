/** How a guide holds a figure. `authoring/gate/guide-figures.ts` generates the text between the two comments. */
import { EPILOGUE, INDEX, LAST_PART_FILES, PROLOGUE } from './reading-path.ts'

/** The group is the figure's name, such as "4.3 obvious". */
export const FIGURE_BLOCK = /<!-- figure: (.+?) -->\n[\s\S]*?<!-- \/figure -->/g

/** The file that has the recorded runs of a page's figures, by name. A lab's steps share that of its front page. */
export function figuresFile(guide: string): string {
  return guide.replace(/\/guide\/[^/]+$/, '/README.md').replace(/\.md$/, '.figures.json')
}

/** The prologue, the last part, the epilogue and the index. */
export const AROUND_LABS = [PROLOGUE.source, ...LAST_PART_FILES, EPILOGUE.source, INDEX.source]
