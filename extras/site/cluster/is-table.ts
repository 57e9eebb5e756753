/** A table in a terminal scrolls sideways, because its columns cannot be read if its lines are broken. */

const HEAD = /^[A-Z][^a-z]* {2}[A-Z][^a-z]*$/
/** A row comes without its head from `--watch`, `--no-headers` and grep. A line of `describe` begins with "Name:". */
const ROW = /^\S*[^\s:] {3,}\S/

export function isTable(output: string): boolean {
  // `kubectl rollout history` has a title above its table.
  const [first = '', second = ''] = output.split('\n', 2)
  return HEAD.test(first) || HEAD.test(second) || ROW.test(first)
}
