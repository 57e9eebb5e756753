/** The files of a shop lesson in a folder of the kit: the manifest, and the learner's components. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { decodeText } from '#kit/decode-text.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { unwrittenParts } from '#loading/stand-ins.ts'
import { SHOP_MANIFEST } from '../../../kit/examples/shop/releases.ts'
import type { Chapter } from '../engine/lesson.ts'
import { readRecords } from '../engine/record-file.ts'
import { MANIFEST } from '../shop/exercise.ts'
import { EXERCISES } from '../shop/exercises/list.ts'
import { filesToRun } from '../shop/flow/shop-lesson.ts'
import type { ComponentFile } from '../shop/serve-shop.ts'

/** `describe`, `write` and `reset` return Markdown for the learner. */
export interface ManifestFile {
  describe(): string
  read(): string
  write(text: string): string
  reset(): string
}

/** A lesson's manifest gets a file of its own. The learner's own manifest is not created for them. */
export function openManifest(root: string, id: string): ManifestFile {
  const { manifest: start, isOwnManifest } = EXERCISES[id]!
  const path = isOwnManifest ? SHOP_MANIFEST : `.lab/shop/${id}/${MANIFEST}`
  const read = () => readText(root, path) ?? start
  if (!isOwnManifest && !existsSync(join(root, path))) writeFiles(root, [[path, start]])

  function write(text: string): string {
    const before = readText(root, path)
    const copy = freeCopyPath(root, id)
    if (before) writeFiles(root, [[copy, readFileSync(join(root, path))]])
    writeFiles(root, [[path, text]])
    return `\`${path}\` has a new text.${before ? ` The old one is in \`${copy}\`.` : ''}`
  }

  return {
    read,
    write,
    reset: () => (isOwnManifest || read() === start ? 'The cluster starts again.' : write(start)),
    describe() {
      const verb = existsSync(join(root, path)) ? 'Open' : 'Create'
      const words = `${verb} \`${path}\` in your editor. In the commands here, its name is \`${MANIFEST}\`.`
      return read() === '' ? words : `${words}\n\n\`\`\`yaml\n${read()}\`\`\``
    },
  }
}

export function readFilesToRun(root: string, chapters: readonly Chapter[], current: Chapter): ComponentFile[] {
  return filesToRun(chapters, current, readRecords(root), ({ file }) => {
    const text = readText(root, file)
    return text === undefined || unwrittenParts(text).length > 0 ? undefined : text
  })
}

/** No copy takes the place of an earlier one. */
function freeCopyPath(root: string, id: string): string {
  for (let number = 1; ; number++) {
    const path = `.lab/shop/${id}/before-${number}.yaml`
    if (!existsSync(join(root, path))) return path
  }
}

function readText(root: string, path: string): string | undefined {
  const file = join(root, path)
  return existsSync(file) ? decodeText(readFileSync(file)).replaceAll('\r\n', '\n') : undefined
}
