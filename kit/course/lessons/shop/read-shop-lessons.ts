/** Reads the texts of the shop lessons. `kit/shop/README.md` describes the format. */
import { EXERCISES } from '#shop/exercises/list.ts'
import { type Fields, readPage, refuseUnknown, text, texts } from '../read-page.ts'
import type { ShopLesson } from './shop-lesson.ts'

const PASSED = /^<!-- passed -->$/m

/** In the order of the course. */
export function readShopLessons(root: string): ShopLesson[] {
  return Object.keys(EXERCISES).map((id) =>
    readPage(root, shopLessonFile(id), (fields, body) => parse(id, fields, body)),
  )
}

/** From the repository's root. */
export function shopLessonFile(id: string): string {
  return `kit/shop/lessons/${id.replace(/^shop-/, '')}.md`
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
