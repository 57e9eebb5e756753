/** Names, messages and output come from submissions. They stay text, wherever they are shown. */

/** Without escape sequences, control characters, and marks that turn the direction of text around. */
export function plainText(text: string): string {
  return (
    text
      // biome-ignore lint/suspicious/noControlCharactersInRegex: an escape sequence begins with a control character.
      .replace(/\u001b\[[0-?]*[ -/]*[@-~]/g, '')
      // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what is taken out.
      .replace(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069\ufffe\uffff]/g, '\ufffd')
  )
}

/** For a table in a terminal. */
export function plainLine(text: string): string {
  return plainText(text)
    .replace(/[\n\t]/g, ' ')
    .slice(0, 200)
}

export function plainJson(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) => (typeof part === 'string' ? plainText(part) : part), 2)
}

/** For text and attributes of HTML and XML. */
export function escapeMarkup(text: string): string {
  const entities: Readonly<Record<string, string>> = {
    '&': '&amp;',
    '<': '&lt;',
    '>': '&gt;',
    '"': '&quot;',
    "'": '&#39;',
  }
  return plainText(text).replace(/[&<>"']/g, (character) => entities[character]!)
}
