/**
 * Runs the text of a module, so that error stacks name its file and its lines.
 *
 * Chromium and Firefox take the name from a `sourceURL` comment. WebKit gives evaluated code no name and no lines at
 * all. There, the files that reports point to are loaded as scripts from `data:` addresses, which begin with the name.
 */

declare const importScripts: ((address: string) => void) | undefined

// biome-ignore lint/security/noGlobalEval: this runs the code that somebody writes in this page, in a Worker.
const globalEval = eval

const SCRIPT = 'data:text/javascript;charset=utf-8,'
const SCRIPT_IN_STACK = /data:text\/javascript;charset=utf-8,\/\*([^*]+)\*\/[^\s:]*/g
const NAMED_IN_REPORTS = /\/labs\/[^/]+\/(src|tests)\//

const ignoresSourceUrl = !String(globalEval('new Error().stack\n//# sourceURL=file:///probe')).includes('file:///probe')

/** @param expression its first line is line 1 in stacks */
export function evaluate(expression: string, url: string): unknown {
  if (!ignoresSourceUrl || !NAMED_IN_REPORTS.test(url) || typeof importScripts === 'undefined') {
    return globalEval(`${expression}\n//# sourceURL=${url}`)
  }
  // A script's syntax error would be reported as a failed download.
  globalEval(expression)
  importScripts(`${SCRIPT}/*${url}*/${encodeURIComponent(`globalThis.kitEvaluated = ${expression}`)}`)
  return (globalThis as { kitEvaluated?: unknown }).kitEvaluated
}

/** A stack in which each place reads `file:///…:line:column`, in every browser. */
export function readableStack(stack = ''): string {
  return stack.replace(SCRIPT_IN_STACK, '$1')
}
