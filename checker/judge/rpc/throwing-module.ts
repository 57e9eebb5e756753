/** The text of a module that replaces an unusable file. It is CommonJS, so that imports of any name succeed. */
export function throwingModule(message: string, type = 'Error', line = 1, column = 1): string {
  // Reports show the position of the `throw`, so it is the position of the mistake.
  const place = '\n'.repeat(line - 1) + ' '.repeat(column - 1)
  return `${place}throw new ${type}(${JSON.stringify(message)})\nmodule.exports = {}`
}
