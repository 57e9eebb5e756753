/** The scripts that bring each chapter's data and scenes into its pages. */

import { type Chapter, folderOf } from '#lessons/engine/lesson.ts'
import { readChapterCode } from '#lessons/engine/read-chapter-code.ts'
import { solutionFile } from '#loading/whose-file.ts'
import type { ModuleTexts } from '#pages/linker/collect-modules.ts'
import { type ChapterData, chunksOf } from '../course-data/chapter-data.ts'
import type { LazyLab } from '../course-data/lab-data.ts'
import type { Recipe } from '../course-data/recipes.ts'
import { chunk, dataScript, type KitModules, without } from '../workers/chunks.ts'
import { readChapterFiles } from './chapter-files.ts'

const PLAYER = ['extras/site/lessons/run-lesson.ts', 'kit/pages/linker/node/globals.ts']
const SHOP = 'extras/site/shop/run-shop.ts'

export function lessonScripts(
  root: string,
  chapters: readonly Chapter[],
  labs: readonly LazyLab[],
  { collector, cluster }: KitModules,
): [name: string, Recipe][] {
  // The solution brings the given code that the checkpoints import.
  const modulesOf = (chapter: Chapter) =>
    collector.modulesOf([...PLAYER, `${folderOf(chapter)}/chapter.ts`, solutionFile(chapter.file)])

  async function dataOf(chapter: Chapter): Promise<ChapterData> {
    const { stubs } = labs.find(({ lab }) => lab.name === chapter.lab)!.content()
    const importable = [...importableOf(chapter, await modulesOf(chapter)).keys()]
    return { chapter, stub: stubs[chapter.file]!, ...readChapterCode(root, chapter), importable }
  }

  /** In the shop, the learner's files import what they can import in their lessons. */
  async function shopModules(): Promise<ModuleTexts> {
    const modules = await collector.modulesOf([SHOP])
    for (const chapter of chapters) {
      for (const [path, text] of importableOf(chapter, await modulesOf(chapter))) modules.set(path, text)
    }
    return without(await cluster(), modules)
  }

  return [
    dataScript('chapter-files', () => readChapterFiles(root)),
    ...chapters.map((chapter) => dataScript(chunksOf(chapter.id).data, () => dataOf(chapter))),
    ...chapters.map((chapter) => chunk(chunksOf(chapter.id).scenes, () => modulesOf(chapter))),
    chunk('shop', shopModules),
  ]
}

function importableOf({ lab }: Chapter, modules: ModuleTexts): ModuleTexts {
  return new Map([...modules].filter(([path]) => path.startsWith('kit/core/') || path.startsWith(`labs/${lab}/given/`)))
}
