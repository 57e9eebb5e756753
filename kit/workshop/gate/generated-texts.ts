/** The files that people write, and into which `npm run stubs` fills estimates and lists. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readCatalog } from '#course/catalog.ts'
import { fillCore } from './core-in-guide.ts'
import { fillHours } from './step-hours.ts'
import { fillTeachingPage } from './teaching-page.ts'

/** Yields each outdated file with its new text. Later ones read the earlier ones, so write each before asking for the next. */
export function* outdatedTexts(root: string): Generator<readonly [path: string, text: string]> {
  function* fill(path: string, filled: (text: string) => string) {
    if (!existsSync(join(root, path))) return
    const text = readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')
    const newText = filled(text)
    if (newText !== text) yield [path, newText] as const
  }
  for (const lab of readCatalog(root)) yield* fill(`labs/${lab.name}/lab.yaml`, (yaml) => fillHours(yaml, root, lab))
  const labs = readCatalog(root)
  for (const lab of labs) yield* fill(`labs/${lab.name}/README.md`, (guide) => fillCore(guide, lab, labs))
  for (const name of ['teaching', 'likely-mistakes'])
    yield* fill(`docs/${name}.md`, (page) => fillTeachingPage(page, root))
}
