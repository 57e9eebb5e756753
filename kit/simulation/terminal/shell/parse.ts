/** Reads a script with a parser for all of Bash, and refuses what this small shell does not run. */
import { type Command, forEachChild, type ParsedScript, parse, type SyntaxNode } from 'unbash'

const SUPPORTED = new Set(
  `Script Statement AndOr Pipeline Command For CompoundList Assignment Word Literal Glob SingleQuoted DoubleQuoted
  AnsiCQuoted SimpleExpansion ParameterExpansion CommandExpansion BraceExpansion Redirect
  FileDescriptor HereString HereDoc HereDocDelimiter HereDocBody`.split(/\s+/),
)

/** Throws before anything has run. */
export function parseScript(text: string): ParsedScript {
  const script = parse(text)
  for (const node of nodesOf(script)) {
    const [error] = node.type === 'Script' ? (node.errors ?? []) : []
    if (error) throw new Error(`syntax error: ${error.message}`)
    if (isSupported(node)) continue
    const [firstLine] = text.slice(node.pos, node.end).split('\n')
    throw new Error(`"${firstLine}" needs a real shell. Type help to see what this one can do.`)
  }
  return script
}

/** Whether somebody has pasted a manifest in the place of a command. */
export function isManifest(text: string): boolean {
  const first = text.split('\n').find((line) => !/^\s*(#|---|$)/.test(line))
  return /^\s*(apiVersion|kind): /.test(first ?? '')
}

/** False if a terminal should read another line. */
export function isComplete(text: string): boolean {
  if (isManifest(text)) return true
  const script = parse(text)
  if (/(?<!\\)(\\\\)*\\$/.test(text)) return false
  if (
    script.errors?.some(
      ({ message, pos }) =>
        message.startsWith('unterminated') || (message.startsWith('expected') && pos >= text.trimEnd().length),
    )
  )
    return false
  return !nodesOf(script).some((node) => node.type === 'HereDoc' && node.delimiter && !node.closing)
}

/** Also those inside `$(…)`. */
export function commandsIn(script: ParsedScript): Command[] {
  return nodesOf(script).filter((node) => node.type === 'Command')
}

function nodesOf(root: SyntaxNode): SyntaxNode[] {
  const nodes = [root]
  for (const node of nodes) forEachChild(node, (child) => void nodes.push(child))
  return nodes
}

function isSupported(node: SyntaxNode): boolean {
  if (node.type === 'ParameterExpansion') return !node.operation && !node.prefix && !node.index
  if (node.type === 'Redirect') return ['>', '>>', '<', '>&', '&>'].includes(node.operator)
  if (node.type === 'Assignment') return !node.append && !node.index
  return SUPPORTED.has(node.type)
}
