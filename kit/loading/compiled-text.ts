/** What the linker can read from the text of a compiled module. */

/** A module that begins with this text has an `await` outside of its functions, so its importers must wait for it. */
export const AWAITS_AT_TOP = "'awaits at top';"

export function importsOf(code: string): string[] {
  return [...new Set([...code.matchAll(/\brequire\((['"])([^'"]+)\1\)/g)].map(([, , specifier]) => specifier!))]
}
