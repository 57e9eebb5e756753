/** The scripts that bring each chapter's data and scenes into its pages. */

import { folderOf } from '#lessons/engine/lesson.ts'
import { readChapterCode } from '#lessons/engine/read-chapter-code.ts'
import { readChapters } from '#lessons/engine/read-chapters.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { type Collector, type ModuleTexts, packChunk, packedScript } from '#pages/linker/collect-modules.ts'
import { type ChapterData, chunksOf } from '../course-data/chapter-data.ts'
import type { Texts } from '../course-data/lab-data.ts'
import { readChapterFiles } from './chapter-files.ts'

const PLAYER = ['extras/site/lessons/run-lesson.ts', 'kit/pages/linker/node/globals.ts']
const SHOP = 'extras/site/shop/run-shop.ts'

/**
 * @param stubs of all labs, by path
 * @param cluster the modules of the script that a shop loads besides its own
 */
export async function lessonScripts(
  root: string,
  collector: Collector,
  stubs: Texts,
  cluster: ModuleTexts,
): Promise<Map<string, string>> {
  const shop = new Map(await collector.modulesOf([SHOP]))
  const scripts = new Map([['chapter-files.js', packedScript('chapter-files', JSON.stringify(readChapterFiles(root)))]])
  for (const chapter of readChapters(root)) {
    // The solution brings the given code that the checkpoints import.
    const entries = [...PLAYER, `${folderOf(chapter)}/chapter.ts`, solutionFile(chapter.file)]
    const modules = await collector.modulesOf(entries)
    const isImportable = (path: string) => path.startsWith('kit/core/') || path.startsWith(`labs/${chapter.lab}/given/`)
    const data: ChapterData = {
      chapter,
      stub: stubs[chapter.file]!,
      ...readChapterCode(root, chapter),
      importable: [...modules.keys()].filter(isImportable),
    }
    // In the shop, the learner's file imports what it can import in its lessons.
    for (const path of data.importable) shop.set(path, modules.get(path)!)
    const names = chunksOf(chapter.id)
    scripts.set(`${names.data}.js`, packedScript(names.data, JSON.stringify(data)))
    scripts.set(`${names.scenes}.js`, packChunk(names.scenes, modules))
  }
  return scripts.set('shop.js', packChunk('shop', new Map([...shop].filter(([path]) => !cluster.has(path)))))
}
