/**
 * Whether a part depends on state that the learner has added: a field of a class, or a variable of a file. The solution
 * knows nothing of it. So if a test passes with the solution in the place of such a part, the mistake may as well be in
 * another part, which has stored something wrong there.
 *
 * State is known by the expression that reads it, however it is declared: `this.#changes`, `Queue.changes`, `changes`.
 */
import { memoize } from '#kit/memoize.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { type Declaration, parseOwnFile } from '../../stubs/declarations.ts'
import type { LabCode, Placed } from './judged-code.ts'

/** A declaration with its code, as `plainCode` writes it. */
type Passage = Declaration & { readonly code: string }

const MAX_REMEMBERED_LENGTH = 50_000
const CHANGEABLE = /^(export )?(let |var |const [^=]+=\s*(new |\[\]|\{\})|const [a-z][^=]*=\s*(\[|[\w.]*\())/
/** A field needs no declaration: `this.changes = 0`, `self.changes ??= 0`, `this.changes ?? 0`. */
const FIELD_WITH_VALUE = /(?<![\w.#])(\w+)\.(#?\w+)\s*(?=((?:\?\?|\|\||=(?!=)).{0,80}))/g
/** In a constructor, a parameter can become a field, and so can a property that is passed to `Object.assign`. */
const NAME_WITH_VALUE = /(?<![\w.#])(\w+)(?=(\??\s*[:=].{0,80}))/g
const KIND_OF_VALUE = /(?:=|\?\?|\|\|)\s*(new \w+|[[{]|0\b)|:\s*(new \w+|0\b)/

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
  const lacking = addedState(ours, own).filter((state) => state.startsWith('this.#') && !stateIn(own).has(state))
  let text = ours
  for (const field of lacking) {
    const name = lastName(field)
    const alike = addedState(own, ours).filter((state) => {
      const users = symbols.filter((symbol) => uses(own, symbol, state))
      const isSharedAlike = users.length > 1 && users.every((symbol) => uses(ours, symbol, field))
      const isNamedAlike = lacking.length === 1 || `#${lastName(state)}` === name
      return isSharedAlike && isNamedAlike && stateIn(own).get(state) === stateIn(ours).get(field)
    })
    if (alike.length === 1 && stateIn(ours).get(field)) text = withForwardedField(text, name, alike[0]!)
  }
  return text
}

/** Replaces a field by a getter and a setter, which use the target instead. */
function withForwardedField(text: string, name: string, target: string): string {
  const { start, end, code } = passagesIn(text).find(({ symbol }) => lastName(symbol) === name)!
  const members = [
    `get ${name}() { return ${target} ??= ${code.split('=').at(-1)} }`,
    `set ${name}(value) { ${target} = value }`,
    // The parser of the pages refuses a private name that is not declared.
    target.includes('#') ? `${lastName(target)};` : '',
  ]
  return text.slice(0, start) + members.join(' ') + text.slice(end)
}

/** The declaration of this symbol, and those in the same file that it uses, directly or through each other. */
export function reachedFrom(text: string, symbol: string): Passage[] {
  const passages = passagesIn(text).filter((each) => each.symbol === symbol || !each.symbol.endsWith('.constructor'))
  const reached = new Set(passages.filter((each) => each.symbol === symbol))
  // It grows while it is read.
  for (const { code } of reached) {
    const words = new Set(code.match(/#?[\w$]+/g))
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
  const others = stateIn(otherText)
  const isAdded = (state: string, kind: string) => !others.has(state) || (kind && (others.get(state) || kind) !== kind)
  return [...stateIn(text)].filter(([state, kind]) => isAdded(state, kind)).map(([state]) => state)
}

function uses(text: string, symbol: string, state: string): boolean {
  const functions = reachedFrom(text, symbol).filter((each) => each.body || each.symbol === symbol)
  const paths = functions.flatMap(({ code }) => code.match(/[\w$]+(\.#?[\w$]+)*/g) ?? [])
  if (paths.some((path) => `${path}.`.startsWith(`${state}.`))) return true
  // The object is destructured, gets another name, or is passed to a helper.
  return paths.includes(state.split('.')[0]!) && paths.some((path) => path.split('.').includes(lastName(state)))
}

/** Each state of a file, with the kind of its first value: `0`, `[`, `new Set`, or "" for any other. */
const stateIn = memoize((text): ReadonlyMap<string, string> => {
  const states = new Map<string, string>()
  const add = (state: string, definition = '') => {
    if (!states.get(state)) states.set(state, KIND_OF_VALUE.exec(definition)?.slice(1).join('') ?? '')
  }
  const passages = passagesIn(text)
  const owners = new Set(['globalThis', ...passages.map(({ symbol }) => symbol.split('.')[0])])
  const variables = new Set(passages.filter(({ kind }) => kind === 'variable').map(({ symbol }) => symbol))
  for (const { symbol, kind, body, code } of passages) {
    if (!body && (kind === 'member' || CHANGEABLE.test(code))) {
      const isOfFile = variables.has(symbol.split('.')[0]!) || /^(\w+ )?static /.test(code)
      if (isOfFile) add(symbol, code)
      if (kind === 'member') add(`this.${lastName(symbol)}`, code)
    }
    const namesOfThis = ['this', /\b(\w+)(?:: any)? = this\b(?!\.)/.exec(code)?.[1]]
    for (const [, owner, name, value] of code.matchAll(FIELD_WITH_VALUE)) {
      if (namesOfThis.includes(owner)) add(`this.${name}`, value)
      else if (owners.has(owner)) add(`${owner}.${name}`, value)
    }
    if (lastName(symbol) !== 'constructor') continue
    for (const [, name, value] of code.matchAll(NAME_WITH_VALUE)) add(`this.${name}`, value)
  }
  return states
}, MAX_REMEMBERED_LENGTH)

const passagesIn = memoize((text): readonly Passage[] => {
  const declarations = parseOwnFile('file.ts', text).declarations.filter(({ kind }) => !/class|type/.test(kind))
  return declarations.map((each) => ({ ...each, code: plainCode(text.slice(each.start, each.end)) }))
}, MAX_REMEMBERED_LENGTH)

/** Removes the comments, and writes `(this as any)['changes']` as `this.changes`. */
function plainCode(code: string): string {
  return code
    .replace(/\s\/\/.*|\s\/\*[\s\S]*?(\*\/|$)/g, ' ')
    .replace(/\((\w+) as [^()]+\)(?=[.[])/g, '$1')
    .replace(/\b\[['"](\w+)['"]\]/g, '.$1')
}

function lastName(path: string): string {
  return path.split('.').at(-1)!
}
