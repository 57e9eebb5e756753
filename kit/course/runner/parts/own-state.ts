/**
 * Whether a part depends on state that the learner has added: a field of a class, or a variable of a file. The solution
 * knows nothing of it. So if a test passes with the solution in the place of such a part, the mistake may as well be in
 * another part, which has stored something wrong there.
 */
import { solutionFile } from '#loading/whose-file.ts'
import { findState, lastName, type Passage } from './find-state.ts'
import type { LabCode, Placed } from './judged-code.ts'

export function usesOwnState(code: LabCode, part: Placed): boolean {
  return ownStateOf(code, [part]).length > 0
}

/** The learner's fields and variables that these parts use. */
export function ownStateOf(code: LabCode, parts: readonly Placed[]): string[] {
  const used = parts.flatMap(({ file, symbol }) => {
    try {
      const own = code.read(file)
      return addedState(own, code.read(solutionFile(file))).filter((state) => uses(own, symbol, state))
    } catch {
      // The file is missing, or has a syntax error.
      return []
    }
  })
  return [...new Set(used)]
}

/**
 * Our file, changed to use the learner's field where that seems to be one of ours under another name: it begins with
 * the same value, and the same methods share it. The likeness may deceive, so only a trial that passes proves something.
 */
export function solutionWithOwnFields(code: LabCode, file: string): string {
  const own = code.read(file)
  const ours = code.read(solutionFile(file))
  const symbols = code.tasks.filter((task) => task.file === file).map(({ symbol }) => symbol)
  const lacking = addedState(ours, own).filter(
    (state) => state.startsWith('this.#') && !findState(own).states.has(state),
  )
  let text = ours
  for (const field of lacking) {
    const name = lastName(field)
    const alike = addedState(own, ours).filter((state) => {
      const users = symbols.filter((symbol) => uses(own, symbol, state))
      const isSharedAlike = users.length > 1 && users.every((symbol) => uses(ours, symbol, field))
      const isNamedAlike = lacking.length === 1 || `#${lastName(state)}` === name
      return isSharedAlike && isNamedAlike && kindOf(own, state) === kindOf(ours, field)
    })
    const first = findState(ours).states.get(field)
    if (alike.length === 1 && first) text = withForwardedField(text, name, alike[0]!, first.code)
  }
  return text
}

/** Replaces a field by a getter and a setter, which use the target instead. */
function withForwardedField(text: string, name: string, target: string, firstValue: string): string {
  const { start, end } = findState(text).passages.find(({ symbol }) => lastName(symbol) === name)!
  const members = [
    `get ${name}() { return ${target} ??= ${firstValue} }`,
    `set ${name}(value) { ${target} = value }`,
    // The parser of the pages refuses a private name that is not declared.
    target.includes('#') ? `${lastName(target)};` : '',
  ]
  return text.slice(0, start) + members.join(' ') + text.slice(end)
}

/** The declaration of this symbol, and those in the same file that it uses, directly or through each other. */
export function reachedFrom(text: string, symbol: string): Passage[] {
  const passages = findState(text).passages.filter(
    (each) => each.symbol === symbol || !each.symbol.endsWith('.constructor'),
  )
  const reached = new Set(passages.filter((each) => each.symbol === symbol))
  // It grows while it is read.
  for (const { paths } of reached) {
    const words = new Set(paths.flatMap((path) => path.split('.')))
    for (const each of passages) if (words.has(lastName(each.symbol))) reached.add(each)
  }
  return [...reached]
}

/** For a report: "`#changes` and `#inFlight`". */
export function nameState(states: readonly string[]): string {
  return states.map((state) => `\`${state.replace(/^this\./, '')}\``).join(' and ')
}

/** The same name may stand for an array in one file, and for a Set in the other. */
function addedState(text: string, otherText: string): string[] {
  const isAdded = (state: string) => {
    const kind = kindOf(text, state)
    const otherKind = kindOf(otherText, state)
    return !findState(otherText).states.has(state) || (kind && otherKind && kind !== otherKind)
  }
  return [...findState(text).states.keys()].filter(isAdded)
}

function kindOf(text: string, state: string): string | undefined {
  return findState(text).states.get(state)?.kind
}

function uses(text: string, symbol: string, state: string): boolean {
  const functions = reachedFrom(text, symbol).filter((each) => each.body || each.symbol === symbol)
  const paths = functions.flatMap((each) => each.paths)
  if (paths.some((path) => `${path}.`.startsWith(`${state}.`))) return true
  // The object is destructured, gets another name, or is passed to a helper.
  return paths.includes(state.split('.')[0]!) && paths.some((path) => path.split('.').includes(lastName(state)))
}
