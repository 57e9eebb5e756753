/**
 * `npm run solution 3.2`: shows the solution of a step, each function below your own version. For a small component, it
 * shows our whole file.
 *
 * `npm run solution 3.1 add` shows only that function, and the helpers that it uses.
 */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readCatalog } from '#course/catalog.ts'
import { findPart } from '#course/runner/hints/hints.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { selectStep } from '#course/runner/session/selection.ts'
import { type Passage, passageOf, readSolution } from '#course/stubs/solution-text.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { wrapCode } from '#course/terminal/code.ts'
import { indent, pageWidth } from '#course/terminal/layout.ts'
import { createPaint, wantsColours } from '#course/terminal/paint.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'

export function main(args: string[]): number {
  const { lab, step } = selectStep(readCatalog(), args[0], 'solution')
  const paint = createPaint(wantsColours(process.stdout))
  const width = pageWidth(process.stdout)
  const ownParts = readParts(root, lab, step)
  const named = args.slice(1).map((name) => findPart(step, ownParts, name) ?? name)
  const symbols = named.length > 0 ? named : undefined
  const shownParts = ownParts.filter(({ symbol }) => symbols?.includes(symbol) ?? true)
  const solutionOf = readSolution(root, lab.name, generateStubTree(root, lab.name).tasks)
  const { parts, chores, helpers } = solutionOf(step.id, symbols)
  const lines = ['', `  ${paint.strong(`${step.id}  ${step.title}`)}`, '']
  const heading = (symbol: string, remark = '') =>
    lines.push(paint.quiet('─'.repeat(width)), `  ${paint.strong(symbol)}${remark}`, '')
  const code = ({ text }: Passage) => lines.push('', ...indent(wrapCode(text, width - 4), 4), '')

  if (step.whole && symbols) lines.push('  A small component has no separate parts, so this is all of it.', '')
  for (const path of step.whole ? step.files.map((name) => `solutions/${lab.name}/${name}`) : []) {
    lines.push(`  ${paint.good('Solution')}  ${paint.link(path)}`)
    code({ symbol: '', path, text: readText(path) })
  }
  for (const { symbol, file, written } of step.whole ? [] : shownParts) {
    const path = file.replace(`labs/${lab.name}/src/`, `solutions/${lab.name}/`)
    const yours = existsSync(join(root, file)) ? passageOf(file, readText(file), symbol) : undefined
    // A chore that the learner has half written is a part for them.
    const ours = [...parts, ...chores].find((each) => each.symbol === symbol)
    heading(symbol)
    if (yours && yours.text === ours?.text) {
      lines.push(`  ${paint.good('Yours is the same.')}`, '')
      continue
    }
    lines.push(`  ${paint.open('Yours')}     ${paint.link(file)}${written ? '' : ': not written yet'}`)
    if (!written) lines.push('')
    else if (yours) code(yours)
    else lines.push('', '    (not found in this file)', '')
    lines.push(`  ${paint.good('Solution')}  ${paint.link(path)}`)
    if (ours) code(ours)
  }
  for (const helper of step.whole ? [] : helpers) {
    heading(helper.symbol, '   the solution adds this, and uses it in the code above')
    lines.push(`  ${paint.good('Solution')}  ${paint.link(helper.path)}`)
    code(helper)
  }
  lines.push(`  ${paint.quiet('Your code may look different: the tests check only what it does.')}`, '')
  console.log(lines.join('\n'))
  return 0
}

function readText(path: string): string {
  return readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')
}
