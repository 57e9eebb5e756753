/**
 * Finds an endless loop in a learner's code, and knows its line.
 *
 * Each loop gets a call at the start of its body, which notices when one run of the loop lasts for seconds. A loop that
 * waits or yields may run for long, and is left alone. All lines stay where they are.
 */
import { typescriptLanguage } from '@codemirror/lang-javascript'

type SyntaxNode = ReturnType<typeof typescriptLanguage.parser.parse>['topNode']

export interface LoopPlace {
  readonly path: string
  readonly line: number
  /** The name of the function or method around it. */
  readonly symbol: string | undefined
}

const LOOPS = ['WhileStatement', 'ForStatement', 'DoStatement']
const FUNCTIONS = ['FunctionDeclaration', 'MethodDeclaration']
const NAMES = ['VariableDefinition', 'PropertyDefinition', 'PrivatePropertyDefinition']

/** The code calls `globalThis.startLoop`, which `run-step.ts` defines. */
export function withWatchedLoops(path: string, text: string): string {
  const insertions: { at: number; code: string }[] = []
  const { topNode } = typescriptLanguage.parser.parse(text)
  let line = 1
  let counted = 0
  topNode.cursor().iterate(
    ({ node }) => {
      if (!isWatched(node)) return
      line += text.slice(counted, node.from).split('\n').length - 1
      counted = node.from
      const place: LoopPlace = { path, line, symbol: functionAround(node, text) }
      const start = `{ const turn$ = globalThis.startLoop(${JSON.stringify(place)}); `
      insertions.push({ at: withLabels(node).from, code: start }, { at: bodyOf(node).from, code: '{ turn$(); ' })
    },
    ({ node }) => {
      if (isWatched(node)) insertions.push({ at: bodyOf(node).to, code: ' }' }, { at: node.to, code: ' }' })
    },
  )
  const sorted = insertions.toSorted((a, b) => a.at - b.at)
  const pieces = sorted.map(({ at, code }, index) => text.slice(sorted[index - 1]?.at ?? 0, at) + code)
  return pieces.join('') + text.slice(sorted.at(-1)?.at ?? 0)
}

function isWatched(node: SyntaxNode): boolean {
  if (!LOOPS.includes(node.name)) return false
  let isPlain = true
  node.cursor().iterate(({ name, type }) => {
    isPlain &&= !type.isError && name !== 'await' && name !== 'yield'
    return isPlain
  })
  return isPlain
}

function bodyOf(loop: SyntaxNode): SyntaxNode {
  if (loop.name !== 'DoStatement') return loop.lastChild!
  return loop.getChild('Statement') ?? loop.firstChild!.nextSibling!
}

/** `continue label` needs the label directly before the loop. */
function withLabels(node: SyntaxNode): SyntaxNode {
  return node.parent?.name === 'LabeledStatement' ? withLabels(node.parent) : node
}

function functionAround(node: SyntaxNode | null, text: string): string | undefined {
  if (!node) return undefined
  const name = FUNCTIONS.includes(node.name) && NAMES.map((each) => node.getChild(each)).find(Boolean)
  return name ? text.slice(name.from, name.to) : functionAround(node.parent, text)
}
