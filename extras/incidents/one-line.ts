/** Names and messages of objects come from the player. In a debrief or a verdict, they must stay plain text. */

const MAX_LENGTH = 500
/** Line breaks, the start of escape sequences, and marks that change the direction of text. */
const NOT_PRINTABLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu

/** The result cannot begin a new line of Markdown, or give an order to a terminal. */
export function oneLine(text: string): string {
  const line = text.slice(0, MAX_LENGTH).replace(NOT_PRINTABLE, ' ').trim()
  return text.length > MAX_LENGTH ? `${line}…` : line
}
