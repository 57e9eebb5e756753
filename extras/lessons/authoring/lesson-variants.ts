/**
 * Tries a lesson's scenes from both sides. A variant is a small edit of the lesson's checkpoint. A sloppy one must fail
 * that very lesson, and a right one of another design must pass it.
 *
 * The variants of a chapter are in `extras/lessons/tests/variants/<chapter>.yaml`, under the names of its lessons.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseYaml } from '#kit/yaml.ts'
import { splitAtCode } from '#loading/find-and-replace.ts'
import { readCheckpoints } from '../engine/checkpoints.ts'
import type { Chapter, Lesson } from '../engine/lesson.ts'
import { loadComponent, loadProgram } from '../engine/load-in-node.ts'
import { type LessonRun, playLesson } from '../engine/play-lesson.ts'
import { lessonFiles } from '../engine/read-chapters.ts'

interface Variant {
  /** A variant has one of these two. They say in a few words what it does. */
  readonly wrong?: string
  readonly right?: string
  /** A file of `tests/small` that takes the place of the checkpoint. */
  readonly design?: string
  /** Each piece of the checkpoint's code, which must occur exactly once, with the text that replaces it. */
  readonly edits: readonly (readonly [string, string])[]
  /** A regular expression for the message with which a wrong variant fails. */
  readonly fails?: string
}

const DESIGNS = 'tests/small'

/**
 * Returns the problems with the variants of one lesson.
 *
 * @param folder a folder of the kit, for the variants' files
 */
export async function checkVariants(root: string, chapter: Chapter, lesson: Lesson, folder: string): Promise<string[]> {
  const program = await loadProgram(root, chapter)
  const checkpoint = readCheckpoints(root, chapter)[lesson.number]!
  const variants = readVariants(root, chapter)[lesson.number - 1]!
  const problems = variants.some(({ wrong }) => wrong) ? [] : ['It has no wrong variant.']
  for (const [at, variant] of variants.entries()) {
    const about = `The variant "${variant.wrong ?? variant.right}"`
    const original = variant.design ? readFileSync(join(root, DESIGNS, variant.design), 'utf8') : checkpoint
    const file = join(folder, `variant-${lesson.number}-${at + 1}.ts`)
    try {
      writeFileSync(file, edited(original, variant))
    } catch (error) {
      problems.push(`${about}: ${(error as Error).message}`)
      continue
    }
    const problem = problemOf(variant, await playLesson(program, lesson, await loadComponent(file)))
    if (problem) problems.push(`${about} ${problem}`)
  }
  return problems
}

/** A list for each lesson, in the order of the lessons. */
function readVariants(root: string, chapter: Chapter): Variant[][] {
  const path = `extras/lessons/tests/variants/${chapter.id}.yaml`
  const text = existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : '{}'
  const byName = parseYaml(text) as Record<string, Variant[]>
  const names = lessonFiles(root, chapter).map((file) => file.replace(/^\d+-|\.md$/g, ''))
  const unknown = Object.keys(byName).find((name) => !names.includes(name))
  if (unknown) throw new Error(`${path}: there is no lesson "${unknown}". The lessons are ${names.join(', ')}.`)
  return names.map((name) => byName[name] ?? [])
}

function edited(original: string, { edits, design = 'the checkpoint' }: Variant): string {
  return edits.reduce((text, [from, to]) => {
    const { head, tail } = splitAtCode(text, from, `${JSON.stringify(from)} does not fit ${design}`)
    return head + to + tail
  }, original)
}

function problemOf({ wrong, fails = '' }: Variant, { title, failure }: LessonRun): string | undefined {
  if (!failure) return wrong ? 'passes the lesson.' : undefined
  const message = `${failure.message} ${failure.thrown ?? ''}`.trim()
  if (!wrong) return `is right, and fails "${title}": ${message}`
  // A mistake in an edit would fail, too, and prove nothing. So `fails` must name such an error, if it is meant.
  const [mistake = ''] = /^(Reference|Type)Error/.exec(failure.thrown ?? '') ?? []
  const isAsTold = new RegExp(fails).test(message) && fails.includes(mistake)
  return isAsTold ? undefined : `fails "${title}" in another way: ${message}`
}
