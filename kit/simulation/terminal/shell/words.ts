/**
 * Turns the words of a script into arguments: removes quotes, and fills in variables and the output of `$(…)`. A `*`
 * stays as it is.
 */
import type { HereDoc, ParsedScript, Word, WordPart } from 'unbash'
import { joinTexts } from '../program.ts'

export interface Scope {
  readonly variables: ReadonlyMap<string, string>
  outputOf(script: ParsedScript): Promise<string>
}

/** What is filled in outside quotes is split at spaces. */
export async function expandToFields(word: Word, scope: Scope): Promise<string[]> {
  if (!word.parts) return [word.value]
  const fields: (string | undefined)[] = [undefined]
  let whole = ''
  for (const part of word.parts) {
    if (part.type === 'BraceExpansion')
      throw new Error(`${part.text} needs a real shell. Put it in quotes, or use $(seq 1 3).`)
    const text = await expandPart(part, scope)
    whole = joinTexts(whole, text)
    const isSplit = part.type.endsWith('Expansion')
    for (const [at, piece] of (isSplit ? text.split(/\s+/) : [text]).entries()) {
      if (at > 0) fields.push(undefined)
      if (piece || !isSplit) fields.push((fields.pop() ?? '') + piece)
    }
  }
  return fields.filter((field) => field !== undefined)
}

export async function expandToText(word: Word | undefined, scope: Scope): Promise<string> {
  return word?.parts ? expandParts(word.parts, scope) : (word?.value ?? '')
}

export async function expandHereDocument({ body, delimiter, operator }: HereDoc, scope: Scope): Promise<string> {
  const unescaped = delimiter?.quoted ? body.text : body.text.replace(/\\([$`\\])|\\\n/g, '$1')
  const text = body.parts ? await expandParts(body.parts, scope) : unescaped
  return operator === '<<-' ? text.replace(/^\t+/gm, '') : text
}

async function expandParts(parts: readonly WordPart[], scope: Scope): Promise<string> {
  let text = ''
  for (const part of parts) text = joinTexts(text, await expandPart(part, scope))
  return text
}

async function expandPart(part: WordPart, scope: Scope): Promise<string> {
  switch (part.type) {
    case 'DoubleQuoted':
      return expandParts(part.parts, scope)
    case 'SimpleExpansion':
      return scope.variables.get(part.text.slice(1)) ?? ''
    case 'ParameterExpansion':
      return scope.variables.get(part.parameter) ?? ''
    case 'CommandExpansion':
      return part.script ? (await scope.outputOf(part.script)).replace(/(?<!\n)\n+$/, '') : ''
    default:
      return 'value' in part ? part.value : part.text
  }
}
