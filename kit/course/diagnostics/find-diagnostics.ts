/**
 * Finds mistakes by reading a learner's code with TypeScript. A run often cannot tell them: code that forgets an `await`
 * may pass for seven more lessons.
 *
 * Guarantee: no checkpoint, solution or other design of the kit gets a note.
 */
import type { ts } from '@ts-morph/common'
import { OTHER_RULES } from './other-rules.ts'
import { PROMISE_RULES } from './promise-rules.ts'
import type { Remark } from './remark.ts'
import { typeErrorsThatMatter } from './type-errors.ts'

const RULES = [...PROMISE_RULES, ...OTHER_RULES]
const MAX_DIAGNOSTICS = 3
const MAX_TYPE_ERRORS = 2

/** @param hasFailed whether the code has failed its lesson. Only then can a type error be the cause of something */
export function findDiagnostics(program: ts.Program, path: string, hasFailed: boolean): Remark[] {
  const file = program.getSourceFile(path)
  if (!file || program.getSyntacticDiagnostics(file).length > 0) return []
  const checker = program.getTypeChecker()
  const diagnostics: Remark[] = []
  const remark = (text: string, at: number) => ({ text, lines: [file.getLineAndCharacterOfPosition(at).line + 1] })
  const visit = (node: ts.Node): void => {
    for (const rule of RULES) {
      const text = rule(node, checker)
      if (text) diagnostics.push(remark(text, node.getStart()))
    }
    node.forEachChild(visit)
  }
  visit(file)
  // A mistake often causes a type error in its line, and a promise causes more wherever it goes.
  const isExplained = ({ text, lines }: Remark) =>
    diagnostics.some(
      (diagnostic) =>
        diagnostic.lines[0] === lines[0] || (diagnostic.text.includes('`await`') && text.includes('Promise<')),
    )
  const errors = (hasFailed ? typeErrorsThatMatter(program, file) : []).map(({ text, at }) => remark(text, at))
  return [
    ...diagnostics.slice(0, MAX_DIAGNOSTICS),
    ...errors.filter((error) => !isExplained(error)).slice(0, MAX_TYPE_ERRORS),
  ]
}
