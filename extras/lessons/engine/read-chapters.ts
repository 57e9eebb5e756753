/** Reads the chapters from `extras/lessons/chapters/<chapter>/`. The add-on's README describes the format. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { type Lab, readCatalog } from '#course/catalog.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readShopLessons } from '../shop/flow/read-shop-lessons.ts'
import { type AnswerChoice, type Chapter, folderOf, type Lesson, type Question } from './lesson.ts'
import { type Fields, optionalText, readPage, refuseUnknown, text, texts } from './read-page.ts'
import { LESSON_ID } from './record.ts'

/** The chapters of the course, in order, with the numbers of their labs. */
const LAB_OF_CHAPTER = { scheduler: 3, controllers: 4, kubelet: 5, proxy: 6, deployments: 4, 'api-server': 2, etcd: 1 }
const PART_TWO = ['api-server', 'etcd']
const PART_ONE = Object.keys(LAB_OF_CHAPTER).filter((id) => !PART_TWO.includes(id))
/** The number is only the lesson's position. A name begins with a letter, so it is never taken for a released id. */
export const LESSON_FILE = /^\d\d-([a-z][a-z\d-]{0,39})\.md$/
const LESSON_FIELDS = 'id kind title minutes scene also breaks shows brings fails question hints'.split(' ')
const PARTS = /^<!-- (?:question|passed) -->$/m

/** What a chapter's own folder says. */
type OwnFields = Omit<Chapter, 'shop' | 'partEnding'>

/** All chapters, in the order of the course. Throws an error that names the file if one is malformed. */
export function readChapters(root = repositoryRoot): Chapter[] {
  const labs = readCatalog(root)
  const chapters = Object.entries(LAB_OF_CHAPTER).flatMap(([id, number]) => {
    const lab = labs.find((each) => each.number === number)
    return lab && existsSync(join(root, folderOf({ id }), 'chapter.md')) ? [readChapter(root, lab, id)] : []
  })
  const shop = chapters.length > 0 ? readShopLessons(root) : []
  return chapters.map((chapter) => ({
    ...chapter,
    shop: shop.filter(({ after }) => [chapter, ...chapter.lessons].some(({ id }) => id === after)),
    partEnding: readPartEnding(root, chapter, chapters),
  }))
}

/** From the repository's root. */
export function partEndingFile(part: number): string {
  return `extras/lessons/endings/part-${part}.md`
}

/** An ending sums up all chapters before it, so an edition that lacks one of them does not have it. */
function readPartEnding(root: string, { id, part }: OwnFields, all: readonly OwnFields[]): string | undefined {
  const summed = part === 1 ? PART_ONE : [...PART_ONE, ...PART_TWO]
  if (id !== summed.at(-1) || !summed.every((each) => all.some((chapter) => chapter.id === each))) return undefined
  return readFileSync(join(root, partEndingFile(part)), 'utf8')
}

/** The names of the lessons' files, in order. */
export function lessonFiles(root: string, chapter: Pick<Chapter, 'id'>): string[] {
  const all = readdirSync(join(root, folderOf(chapter))).filter((name) => /^\d.*\.md$/.test(name))
  // A sync program or a file manager names its copy after the original: "01-bind 2.md", "01-bind-LAPTOP.md".
  const isCopy = (name: string) => all.some((other) => other !== name && name.startsWith(basename(other, '.md')))
  const names = all.filter((name) => !isCopy(name))
  const odd = names.find((name) => !LESSON_FILE.test(name))
  if (odd) throw new Error(`${folderOf(chapter)}/${odd}: name a lesson's file like 04-small-letters.md`)
  return names.sort()
}

function readChapter(root: string, lab: Lab, id: string): OwnFields {
  const folder = folderOf({ id })
  const files = lessonFiles(root, { id })
  const lessons: Lesson[] = []
  for (const file of files) {
    const name = `${id}-${LESSON_FILE.exec(file)![1]}`
    const place = { name, number: lessons.length + 1, isLast: file === files.at(-1) }
    lessons.push(readPage(root, `${folder}/${file}`, (fields, body) => parseLesson(fields, body, place, lessons)))
  }
  return readPage(root, `${folder}/chapter.md`, (fields, ending) => {
    const step = lab.steps.find((each) => each.id === fields.step)
    if (!step) throw new Error(`step must be a step of lab ${lab.number}, in quotes`)
    return {
      id,
      title: text(fields, 'title'),
      subtitle: text(fields, 'subtitle'),
      lab: lab.name,
      step: step.id,
      file: `labs/${lab.name}/src/${step.files[0]}`,
      part: PART_ONE.includes(id) ? 1 : 2,
      opening: text(fields, 'opening'),
      review: ((fields.review ?? []) as Fields[]).map((each) => ({ ...parseQuestion(each), why: text(each, 'why') })),
      lessons,
      ending,
    }
  })
}

function parseLesson(
  fields: Fields,
  body: string,
  place: Pick<Lesson, 'name' | 'number' | 'isLast'>,
  earlierLessons: readonly Lesson[],
): Lesson {
  refuseUnknown(fields, LESSON_FIELDS)
  const id = optionalText(fields, 'id') ?? place.name
  if (!LESSON_ID.test(id)) throw new Error('id must consist of small letters, digits and hyphens')
  const twin = earlierLessons.find((each) => [each.id, each.name].some((word) => word === id || word === place.name))
  if (twin) throw new Error(`lesson ${twin.number} has the same id or name`)
  const kind = fields.kind ?? 'write'
  if (kind !== 'write' && kind !== 'hunt') throw new Error('kind must be hunt, or be left out')
  if (kind === 'hunt' && (place.isLast || place.number === 1)) throw new Error('a hunt cannot be first or last')
  const [situation, idea, afterwards] = body.split(PARTS).map((part) => part.trim())
  if (!situation || !idea || !afterwards) throw new Error('the text needs <!-- question --> and <!-- passed -->')
  const scene = text(fields, 'scene')
  const breaks = texts(fields, 'breaks')
  // A hunt demands nothing of the learner's own file, so later lessons do not inherit its scenes.
  const previous = earlierLessons.findLast((each) => each.kind === 'write')
  // In the last lesson, the step's scenes take the place of the earlier ones.
  const earlier = previous && !place.isLast ? [...previous.alsoPasses, previous.scene] : []
  const named = new Set([...earlier, ...texts(fields, 'also')])
  const question = (fields.question ?? {}) as Fields
  return {
    ...place,
    id,
    kind,
    brings: texts(fields, 'brings'),
    title: text(fields, 'title'),
    minutes: Number(fields.minutes),
    scene,
    alsoPasses: [...named].filter((title) => title !== scene && !breaks.includes(title)),
    breaks,
    shows: texts(fields, 'shows'),
    failsWith: text(fields, 'fails'),
    question: { ...parseQuestion(question), evidence: evidenceOf(question) },
    situation,
    idea,
    afterwards,
    hints: texts(fields, 'hints'),
  }
}

function parseQuestion(fields: Fields): Question {
  if (!Array.isArray(fields.answers)) throw new Error('answers must be a list')
  const answers = fields.answers.map(parseAnswer)
  const right = Number(fields.right) - 1
  if (answers[right] === undefined) throw new Error('right must be the number of an answer, counted from 1')
  return { text: text(fields, 'text'), answers, right }
}

/** It stands at its answer, so that a wrong number in `right` is noticed. */
function evidenceOf({ answers, right }: Fields): string {
  const [answer, other] = (answers as Fields[]).filter(({ evidence }) => evidence !== undefined)
  const isAtRightAnswer = answer === (answers as Fields[])[Number(right) - 1] && !other
  if (!isAtRightAnswer) throw new Error('the right answer must have evidence, and no other one')
  return text(answer!, 'evidence')
}

function parseAnswer(value: unknown): AnswerChoice {
  const fields = (typeof value === 'object' && value !== null ? value : { text: value }) as Fields
  refuseUnknown(fields, ['text', 'reply', 'evidence'])
  // Markdown would take the answer "103." for a list.
  return { text: text(fields, 'text').replace(/^(\d+)\./, '$1\\.'), reply: optionalText(fields, 'reply') }
}
