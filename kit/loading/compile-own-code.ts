/**
 * Compiles what a learner has written, with TypeScript's own compiler. Types are removed, not checked. Lines stay where
 * they are.
 *
 * The kit's files are compiled by sucrase, which is many times as quick. But it misreads some valid TypeScript, such as
 * a namespace or `export const MIN = 1, MAX = 10`. The kit can avoid that syntax, and a learner need not.
 */
import { ts } from '@ts-morph/common'
import { AWAITS_AT_TOP } from './compiled-text.ts'
import { onSourceLines } from './source-lines.ts'

/** TypeScript takes these characters for spaces. JavaScript does not, and neither does `npm run lab`. */
const NO_SPACES = /[\u0085\u200b]/g

/**
 * The body of a function, for the linker. Throws a SyntaxError that has the line in `loc`.
 *
 * @param path as the error names the file
 */
export function compileOwnCode(source: string, path: string): string {
  const { code, awaitsAtTop } = transpile(source, path, ts.ModuleKind.CommonJS)
  return (awaitsAtTop ? AWAITS_AT_TOP : '') + code.replaceAll('import.meta', '$meta')
}

/** An ES module, for Node. It throws the same error. */
export function compileOwnModule(source: string, path: string): string {
  return transpile(source, path, ts.ModuleKind.ESNext).code
}

function transpile(source: string, path: string, module: ts.ModuleKind): { code: string; awaitsAtTop: boolean } {
  // With this sign in their place, TypeScript refuses them, too, unless they are in a string or a comment.
  const withSigns = source.replace(NO_SPACES, '¿')
  if (withSigns !== source) transpile(withSigns, path, module)
  let awaitsAtTop = false
  const noteAwait = (file: ts.SourceFile) => {
    awaitsAtTop = awaits(file)
    return file
  }
  // For this target, decorators, `accessor` and `using` are rewritten, so they also run in engines that lack them.
  const target = ts.ScriptTarget.ES2022
  // A line with `#!` is only allowed at the start of a script, and the linker puts code before it.
  const text = source.replace(/^#!.*/, '').replaceAll('\r\n', '\n')
  const newLine = ts.NewLineKind.CarriageReturnLineFeed
  const { outputText, sourceMapText, diagnostics } = ts.transpileModule(text, {
    compilerOptions: { module, target, newLine, sourceMap: true, removeComments: true },
    transformers: { before: [() => noteAwait] },
    reportDiagnostics: true,
  })
  if (diagnostics?.[0]) throw syntaxError(diagnostics[0], path)
  const code = outputText.slice(0, outputText.lastIndexOf('//# sourceMappingURL='))
  return { code: onSourceLines(code, JSON.parse(sourceMapText!).mappings), awaitsAtTop }
}

/** Whether the node has an `await` outside of all functions. */
function awaits(node: ts.Node): boolean {
  if (ts.isFunctionLike(node)) return false
  if (ts.isAwaitExpression(node) || node.kind === ts.SyntaxKind.AwaitKeyword) return true
  if (ts.isVariableDeclarationList(node) && (node.flags & ts.NodeFlags.BlockScoped) === ts.NodeFlags.AwaitUsing)
    return true
  return ts.forEachChild(node, awaits) ?? false
}

function syntaxError({ file, start = 0, messageText }: ts.Diagnostic, path: string): SyntaxError {
  const { line = 0, character = 0 } = file?.getLineAndCharacterOfPosition(start) ?? {}
  const message = `${path}: ${ts.flattenDiagnosticMessageText(messageText, ' ')} (${line + 1}:${character + 1})`
  return Object.assign(new SyntaxError(message), { loc: { line: line + 1 } })
}
