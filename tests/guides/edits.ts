/** Changes to our solution, which make the mistakes that the guides invite to. */
import { parseFile } from '#course/stubs/declarations.ts'

/** @param printed the wrong code that the guide prints for the mistake, or else its obvious approach */
export type Edit = (code: string, printed: string) => string

function bodyOf(code: string, symbol: string) {
  return parseFile('mistake.ts', code).declarations.find((each) => each.symbol === symbol)!.body!
}

export function firstLine(symbol: string, line: string): Edit {
  return (code) => {
    const inside = bodyOf(code, symbol).start + 1
    return `${code.slice(0, inside)}\n${line};${code.slice(inside)}`
  }
}

export function printedFirstLine(symbol: string): Edit {
  return (code, printed) => firstLine(symbol, printed)(code, printed)
}

export function obviousBody(symbol: string): Edit {
  return (code, obviousCode) => {
    const { start, end } = bodyOf(code, symbol)
    return `${code.slice(0, start)}{\n${obviousCode}\n}${code.slice(end)}`
  }
}

export function replacing(find: string | RegExp, replacement: string): (code: string) => string {
  return (code) => code.replace(find, () => replacement)
}
