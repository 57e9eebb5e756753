/**
 * Aligns text at its tabs, as kubectl does. A tab ends a cell, and a column is as wide as its widest cell in adjacent
 * lines.
 *
 * Source: Go's `text/tabwriter`.
 */

/** @param remembered the widths so far, for a table that is printed in pieces. They grow. */
export function alignTabs(text: string, padding: number, minWidth = 0, remembered?: number[]): string {
  const lines = text.split('\n').map((line) => line.split('\t'))
  const columns = lines.reduce((most, cells) => Math.max(most, cells.length - 1), 0)
  for (let column = 0; column < columns; column++) {
    let block: string[][] = []
    for (const cells of [...lines, []]) {
      if (cells.length > column + 1) block.push(cells)
      else if (block.length > 0) {
        const least = remembered?.[column] ?? minWidth
        const width = block.reduce((widest, each) => Math.max(widest, each[column]!.length + padding), least)
        for (const each of block) each[column] = each[column]!.padEnd(width)
        if (remembered) remembered[column] = width
        block = []
      }
    }
  }
  return lines.map((cells) => cells.join('')).join('\n')
}

/** As `kubectl get` prints rows. */
export function table(rows: readonly (readonly unknown[])[], remembered?: number[]): string {
  return alignTabs(rows.map((cells) => `${cells.join('\t')}\n`).join(''), 3, 6, remembered)
}
