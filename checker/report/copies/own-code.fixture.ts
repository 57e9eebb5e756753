/** Code that no solution has, and that is long enough for the search for similar code. */
export const OWN = Array.from({ length: 12 }, (_, n) => {
  const operators = ['+', '-', '*', '/', '%', '&', '|', '^']
  const lines = operators.map(
    (operator, at) => `  if (total ${operator} ${n} > a[${at}]) total = total ${operators[(at + n) % 8]} a[${at}]`,
  )
  return `export function f${n}(a: number[]): number {\n  let total = ${n}\n${lines.join('\n')}\n  return total\n}\n`
}).join('\n')
