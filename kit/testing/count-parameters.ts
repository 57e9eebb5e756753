/**
 * How many parameters a function declares. Unlike `length`, this includes those with a default. The parameters must be
 * plain names, and their defaults must have no commas or parentheses.
 */
export function countParameters(declared: (...args: never[]) => unknown): number {
  const code = String(declared).replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '')
  const list = /\(([^)]*)\)/.exec(code)?.[1] ?? ''
  return list.split(',').filter((parameter) => parameter.trim() !== '').length
}
