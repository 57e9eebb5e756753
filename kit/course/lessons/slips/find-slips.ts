/**
 * Finds slips by reading a learner's code with TypeScript. A run often cannot tell them: code that forgets an `await`
 * may pass for seven more lessons.
 *
 * Guarantee: no checkpoint, solution or other design of the kit gets a note.
 */
import type { ts } from '@ts-morph/common'
import type { Remark } from '../lesson.ts'
import { OTHER_RULES } from './other-rules.ts'
import { PROMISE_RULES } from './promise-rules.ts'
import { typeErrorsThatMatter } from './type-errors.ts'

const RULES = [...PROMISE_RULES, ...OTHER_RULES]
const MAX_SLIPS = 3
const MAX_TYPE_ERRORS = 2

/** @param hasFailed whether the code has failed its lesson. Only then can an error of types be the cause of something */
export function findSlips(program: ts.Program, path: string, hasFailed: boolean): Remark[] {
  const file = program.getSourceFile(path)
  if (!file || program.getSyntacticDiagnostics(file).length > 0) return []
  const checker = program.getTypeChecker()
  const slips: Remark[] = []
  const remark = (text: string, at: number) => ({ text, lines: [file.getLineAndCharacterOfPosition(at).line + 1] })
  const visit = (node: ts.Node): void => {
    for (const rule of RULES) {
      const text = rule(node, checker)
      if (text) slips.push(remark(text, node.getStart()))
    }
    node.forEachChild(visit)
  }
  visit(file)
  // A promise that is used as a value causes errors of types wherever it goes. The slip has said all.
  const isExplained = (text: string) => slips.length > 0 && text.includes('Promise<')
  const errors = (hasFailed ? typeErrorsThatMatter(program, file) : [])
    .filter(({ text }) => !isExplained(text))
    .map(({ text, at }) => remark(text, at))
  const all = [...slips.slice(0, MAX_SLIPS), ...errors.slice(0, MAX_TYPE_ERRORS)]
  // One slip often causes an error of types in its line.
  return all.filter((each, at) => all.findIndex(({ lines }) => lines[0] === each.lines[0]) === at)
}
