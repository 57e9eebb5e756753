/** Characters that come along with copied text, and that nobody sees. */

export const INVISIBLE = /[\p{Cf}\0]/u

export function describeInvisible(character: string): string {
  const code = character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')
  const name = code === '200B' ? 'a zero-width space' : 'an invisible character'
  return `${name} (U+${code}), which comes with copied text. Delete the line, and type it again`
}
