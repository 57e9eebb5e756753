/**
 * A page cannot tell a Worker that is paused in the debugger from one that hangs. So it sets no time limit for code
 * with a `debugger` statement.
 */

/** A comment, a string or the keyword. One that is not closed reaches to the end, so the text is read only once. */
const TOKEN = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|'(?:\\.|[^'\\\n])*'?|"(?:\\.|[^"\\\n])*"?|(?<![\w$.#])debugger(?![\w$])/g

export function mayPause(text: string): boolean {
  return text.includes('debugger') && (text.match(TOKEN)?.includes('debugger') ?? false)
}
