/** Reads the chapters from `labs/NN/lessons/<chapter>/`. The README beside this file describes the format. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import { parseYaml } from '#kit/yaml.ts'
import { type Lab, readCatalog } from '../runner/catalog.ts'
import type { Chapter, Lesson, Question } from './lesson.ts'

/** From the easiest component to the hardest. */
const ORDER = ['scheduler', 'controllers', 'kubelet', 'proxy', 'api-server', 'etcd', 'deployments']
const LESSON_FILE = /^\d\d-[\w-]+\.md$/
const PARTS = /^<!-- (?:question|passed) -->$/m

type Fields = Readonly<Record<string, unknown>>

/** All chapters, in the order of the course. Throws an error that names the file if one is malformed. */
export function readChapters(root = repositoryRoot): Chapter[] {
  const labs = readCatalog(root)
  return ORDER.flatMap((id) => {
    const lab = labs.find(({ name }) => existsSync(join(root, folderOf({ lab: name, id }), 'chapter.md')))
    return lab ? [readChapter(root, lab, id)] : []
  })
}

/** From the repository's root. */
export function folderOf({ lab, id }: Pick<Chapter, 'lab' | 'id'>): string {
  return `labs/${lab}/lessons/${id}`
}

/** The names of the lessons' files, in order. */
export function lessonFiles(root: string, chapter: Pick<Chapter, 'lab' | 'id'>): string[] {
  return readdirSync(join(root, folderOf(chapter)))
    .filter((name) => LESSON_FILE.test(name))
    .sort()
}

function readChapter(root: string, lab: Lab, id: string): Chapter {
  const folder = folderOf({ lab: lab.name, id })
  const files = lessonFiles(root, { lab: lab.name, id })
  const lessons: Lesson[] = []
  for (const name of files) {
    const place = { id: `${id}-${lessons.length + 1}`, number: lessons.length + 1, isLast: name === files.at(-1) }
    lessons.push(
      readPage(root, `${folder}/${name}`, (fields, body) => parseLesson(fields, body, place, lessons.at(-1))),
    )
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
      isEncore: step.star,
      review: ((fields.review ?? []) as Fields[]).map((each) => ({ ...parseQuestion(each), why: text(each, 'why') })),
      lessons,
      ending,
    }
  })
}

function parseLesson(
  fields: Fields,
  body: string,
  place: Pick<Lesson, 'id' | 'number' | 'isLast'>,
  previous: Lesson | undefined,
): Lesson {
  const [situation, idea, afterwards] = body.split(PARTS).map((part) => part.trim())
  if (!situation || !idea || !afterwards) throw new Error('the text needs <!-- question --> and <!-- passed -->')
  const scene = text(fields, 'scene')
  const breaks = texts(fields, 'breaks')
  const earlier = previous ? [...previous.alsoPasses, previous.scene] : []
  const named = new Set([...earlier, ...texts(fields, 'also')])
  const question = (fields.question ?? {}) as Fields
  return {
    ...place,
    title: text(fields, 'title'),
    minutes: Number(fields.minutes),
    scene,
    alsoPasses: [...named].filter((title) => title !== scene && !breaks.includes(title)),
    breaks,
    shows: texts(fields, 'shows'),
    failsWith: text(fields, 'fails'),
    question: { ...parseQuestion(question), evidence: text(question, 'evidence') },
    situation,
    idea,
    afterwards,
    hints: texts(fields, 'hints'),
  }
}

function parseQuestion(fields: Fields): Question {
  // Markdown would take the answer "103." for a list.
  const answers = texts(fields, 'answers').map((answer) => answer.replace(/^(\d+)\./, '$1\\.'))
  const right = Number(fields.right) - 1
  if (answers[right] === undefined) throw new Error('right must be the number of an answer, counted from 1')
  return { text: text(fields, 'text'), answers, right }
}

/** A page is YAML between two lines of `---`, and then Markdown. */
function readPage<Result>(root: string, path: string, parse: (fields: Fields, body: string) => Result): Result {
  try {
    const page = readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')
    const [, head, body] = /^---\n(.*?)\n---\n(.*)$/s.exec(page) ?? []
    if (head === undefined) throw new Error('it must begin with YAML between two lines of ---')
    return parse(parseYaml(head) as Fields, body!.trim())
  } catch (error) {
    throw new Error(`${path}: ${(error as Error).message}`)
  }
}

function text(fields: Fields, name: string): string {
  const value = fields[name]
  if (typeof value !== 'string') throw new Error(`${name} must be a text`)
  return value.trim()
}

function texts(fields: Fields, name: string): string[] {
  const value = fields[name] ?? []
  if (Array.isArray(value) && value.every((each) => typeof each === 'string')) return value.map((each) => each.trim())
  throw new Error(`${name} must be a list of texts`)
}
