/** Reads the texts of the shop lessons. `extras/lessons/shop/README.md` describes the format. */

import { basename, join } from 'node:path'
import { listFolder } from '#kit/system/junk-files.ts'
import { type Fields, readPage, refuseUnknown, text, texts } from '../../engine/read-page.ts'
import type { ShopLesson } from './shop-lesson.ts'

const FOLDER = 'extras/lessons/shop/lessons'
/** It does not match the copy that a sync program makes, such as "crash 2.md". */
const LESSON_FILE = /^[a-z][a-z\d-]*\.md$/
const PASSED = /^<!-- passed -->$/m

/** Each one names its own place in the course. */
export function readShopLessons(root: string): ShopLesson[] {
  const names = listFolder(join(root, FOLDER)).filter((name) => LESSON_FILE.test(name))
  const ids = names.sort().map((name) => `shop-${basename(name, '.md')}`)
  return ids.map((id) => readPage(root, shopLessonFile(id), (fields, body) => parse(id, fields, body)))
}

/** From the repository's root. */
export function shopLessonFile(id: string): string {
  return `${FOLDER}/${id.replace(/^shop-/, '')}.md`
}

function parse(id: string, fields: Fields, body: string): ShopLesson {
  refuseUnknown(fields, ['title', 'minutes', 'after', 'before', 'hints'])
  const [situation, afterwards] = body.split(PASSED).map((part) => part.trim())
  if (!situation || !afterwards) throw new Error('the text needs <!-- passed -->')
  const before = fields.before as Fields | undefined
  return {
    kind: 'shop',
    id,
    name: id,
    isOptional: true,
    title: text(fields, 'title'),
    minutes: Number(fields.minutes),
    after: text(fields, 'after'),
    before: before && { checkpoint: text(before, 'checkpoint'), label: text(before, 'label') },
    situation,
    afterwards,
    hints: texts(fields, 'hints'),
  }
}
