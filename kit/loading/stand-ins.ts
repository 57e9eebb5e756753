/**
 * The solution stands in for what a learner has not written yet, so any step can be done at any time, and a half-finished lab runs.
 *
 * It works on texts alone: a file with unwritten parts goes in, and the same file comes out, in which each of these parts is the
 * solution's. All lines stay where they are. The learner's own part is used only while its step is judged: there, it must say that it is
 * missing.
 *
 * A class is one part: what one of its methods stores, the others must understand.
 */
import { findStubCalls } from './stub-calls.ts'

export interface UnwrittenPart {
  /** "3.1" */
  readonly step: string
  /** `tolerates`, or `SchedulingQueue.pop` */
  readonly symbol: string
}

/** The name of a function, or that of a method's class: `SchedulingQueue` for `SchedulingQueue.pop`. */
export function ownerOf(symbol: string): string {
  return symbol.split('.')[0]!
}

/** The parts of a learner's file that still throw NotImplemented. */
export function unwrittenParts(text: string): UnwrittenPart[] {
  return findStubCalls(text).map(({ step, symbol }) => ({ step, symbol }))
}

/** Moves the unwritten parts to a step that does not exist. So the solution stands in for them even in their own tests. */
export function withoutJudgedStep(text: string): string {
  return text.replace(/(NotImplemented\(\s*['"`])\d+\.\d+/g, (_, before: string) => `${before}0.0`)
}

/**
 * @param solution how the file can import the solution's module of the same name
 * @param judged the steps that get no stand-ins, where that is known before the code runs
 */
export function withStandIns(text: string, solution: string, judged: readonly string[] = []): string {
  const missing = unwrittenParts(text).filter(({ step }) => !judged.includes(step))
  const stepOf = new Map(missing.map(({ step, symbol }) => [ownerOf(symbol), step]))
  let own = text
  const exported: string[] = []
  for (const [name, step] of stepOf) {
    const declaration = new RegExp(`\\bexport(\\s+(?:async\\s+)?(function\\s*\\*?|class|const|let)\\s*)\\b${name}\\b`)
    const kind = declaration.exec(own)?.[2]
    if (!kind) continue
    // A class keeps its name, which a debugger shows.
    own = own.replace(declaration, kind === 'class' ? `const ${name}$own =$1${name}` : `$1${name}$own`)
    const chosen = `(isJudged$('${step}') ? ${name}$own : solution$.${name})`
    // A function can be called before this line is reached, where files import each other.
    exported.push(
      kind === 'class'
        ? `export const ${name} = ${chosen}`
        : `export function ${name}(...all) { return ${chosen}(...all) }`,
    )
  }
  if (exported.length === 0) return text
  const imports = [
    `import * as solution$ from '${solution}'`,
    `import { isJudged as isJudged$ } from '#kit/contracts/not-implemented.ts'`,
  ]
  return [own, ...imports, ...exported, ''].join('\n')
}
