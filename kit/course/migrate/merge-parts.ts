/**
 * A learner's file and a new stub become one file: the learner's text stays, and what only we changed is replaced in
 * it.
 *
 * | the learner's part | the new version's part | result |
 * |---|---|---|
 * | as it was released | anything | the new version's |
 * | still throws NotImplemented | anything | the new version's |
 * | written or changed | as it was released | the learner's |
 * | written or changed | changed, too | the learner's, and it is named |
 *
 * Parts that one side added stay. What the new version no longer has goes, unless something still needs it.
 */

import MagicString from 'magic-string'
import { findStubCalls, textAround } from '#loading/stub-calls.ts'
import { bindingsOf } from '../stubs/import-text.ts'
import { type ParsedSource, type SourcePart, words } from './parts.ts'

export interface MergeRequest {
  readonly mine: ParsedSource
  /** The stub that the learner began with, when it is known. */
  readonly released: ParsedSource | undefined
  readonly stub: ParsedSource
  /** Whether the file can import a name, so that it need not keep it. */
  readonly isGiven: (name: string) => boolean
  /** Whether other files still need a name from this one. */
  readonly isWanted: (name: string) => boolean
}

export interface Merged {
  readonly text: string
  /** What the learner and the new version have both changed: `pop`, `Queue.size`. */
  readonly contested: readonly string[]
  /** The text that came from the new stub. It may use names that the learner's file does not import. */
  readonly taken: readonly string[]
  /** What the file no longer declares itself. */
  readonly removed: readonly string[]
}

export function mergeParts(request: MergeRequest): Merged {
  return new Merge(request).run()
}

/** Whether a text has a name as a whole word. */
export function mentions(text: string, name: string): boolean {
  const escaped = name.replace(/[^\w#]/g, '\\$&')
  return new RegExp(`(?<![\\w$#])${escaped}(?![\\w$])`).test(text)
}

class Merge {
  readonly #request: MergeRequest
  readonly #output: MagicString
  readonly #contested: string[] = []
  readonly #taken: string[] = []
  readonly #kept: string[] = []
  readonly #gone: { readonly part: SourcePart; readonly hasOwnComments: boolean }[] = []
  readonly #removed: string[] = []

  constructor(request: MergeRequest) {
    this.#request = request
    this.#output = new MagicString(request.mine.source)
  }

  run(): Merged {
    const { mine, released, stub } = this.#request
    this.#mergeHeadComment()
    this.#mergeLists(declarations(mine.parts), released && declarations(released.parts), declarations(stub.parts), '')
    this.#removeUnneeded()
    return { text: this.#output.toString(), contested: this.#contested, taken: this.#taken, removed: this.#removed }
  }

  /** Where a file begins with imports, the comment above them is about the file. */
  #mergeHeadComment(): void {
    const { mine, released, stub } = this.#request
    const [own, old, now] = [mine, released, stub].map((file) => file?.parts[0])
    if (own?.isImport && old?.isImport && now?.isImport) this.#mergeComments(own, old, now)
  }

  #mergeLists(
    mine: readonly SourcePart[],
    released: readonly SourcePart[] | undefined,
    stub: readonly SourcePart[],
    owner: string,
  ): void {
    const old = byKey(released ?? [])
    const now = byKey(stub)
    for (const part of mine) {
      const was = old.get(part.key)
      const is = now.get(part.key)
      if (is) this.#mergePart(part, was, is, owner)
      else if (was?.meaning === part.meaning)
        this.#gone.push({ part, hasOwnComments: was.comments.meaning !== part.comments.meaning })
      else this.#keep(part)
    }
    this.#addNew(mine, old, stub)
  }

  #mergePart(mine: SourcePart, released: SourcePart | undefined, stub: SourcePart, owner: string): void {
    if (released) this.#mergeComments(mine, released, stub)
    if (mine.meaning === stub.meaning) this.#keep(mine)
    else if (mine.meaning === released?.meaning || isStub(this.#request.mine, mine)) this.#replace(mine, mine, stub)
    else if (mine.members.length > 0 && stub.members.length > 0) {
      if (mine.head.meaning === released?.head.meaning) this.#replace(mine, mine.head, stub.head)
      this.#mergeLists(mine.members, released?.members, stub.members, `${owner}${mine.key}.`)
    } else {
      if (released) this.#mergeHeads(mine, released, stub, owner)
      this.#keep(mine)
      this.#renewNotImplemented(mine, stub)
    }
  }

  #mergeComments(mine: SourcePart, released: SourcePart, stub: SourcePart): void {
    const own = mine.comments
    const old = released.comments
    const now = stub.comments
    if (own.meaning !== old.meaning || own.meaning === now.meaning) return
    const text = this.#request.stub.source.slice(now.start, now.end)
    if (own.start === own.end) this.#output.appendLeft(mine.start, text && `${text}\n${this.#indentOf(mine)}`)
    else if (text === '') this.#output.remove(own.start, mine.start)
    else this.#output.overwrite(own.start, own.end, text)
  }

  #replace(part: SourcePart, from: { start: number; end: number }, by: { start: number; end: number }): void {
    const text = this.#request.stub.source.slice(by.start, by.end)
    // In a file with semicolons, the next line may rely on this one's.
    const semicolon = part.end === from.end && this.#sourceText(part).endsWith(';') && !/[;}]$/.test(text) ? ';' : ''
    this.#output.overwrite(from.start, from.end, text + semicolon)
    this.#taken.push(text)
  }

  #keep(part: SourcePart): void {
    this.#kept.push(this.#sourceText(part))
  }

  /** Half-written code may still throw for the rest: with the words that the new version finds. */
  #renewNotImplemented(mine: SourcePart, stub: SourcePart): void {
    const stubText = this.#request.stub.source.slice(stub.start, stub.end)
    const current = new Map(
      findStubCalls(stubText).map(({ symbol, start, end }) => [symbol, stubText.slice(start, end)]),
    )
    const ownText = this.#sourceText(mine)
    for (const { symbol, start, end } of findStubCalls(ownText)) {
      const text = current.get(symbol)
      if (text === undefined || end === undefined || text === ownText.slice(start, end)) continue
      this.#output.overwrite(mine.start + start, mine.start + end, text)
    }
  }

  /** Removes declarations that nothing in the file uses, or that others now provide. */
  #removeUnneeded(): void {
    const needed = new Set<SourcePart>()
    for (let size = -1; size !== needed.size;) {
      size = needed.size
      const texts = [...this.#kept, ...this.#taken, ...[...needed].map((part) => this.#sourceText(part))]
      for (const { part } of this.#gone) {
        const isUsed = (name: string) =>
          this.#request.isWanted(name) || (!this.#request.isGiven(name) && texts.some((text) => mentions(text, name)))
        if (namesOf(part).some(isUsed)) needed.add(part)
      }
    }
    for (const { part, hasOwnComments } of this.#gone) {
      if (!needed.has(part)) this.#remove(part, hasOwnComments ? part.start : part.comments.start)
    }
  }

  /** With the empty lines below it. */
  #remove(part: SourcePart, start: number): void {
    this.#removed.push(...namesOf(part))
    const end = this.#lineEnd(part)
    const gap = /^\n*/.exec(this.#request.mine.source.slice(end))![0].length
    this.#output.remove(start, end + gap)
  }

  #addNew(mine: readonly SourcePart[], released: ReadonlyMap<string, SourcePart>, stub: readonly SourcePart[]): void {
    const own = byKey(mine)
    const added = this.#toAdd(
      stub.filter(({ key }) => !own.has(key)),
      released,
    )
    let above: SourcePart | undefined
    for (const part of stub) {
      const known = own.get(part.key)
      if (known) above = known
      if (!added.has(part)) continue
      const text = this.#request.stub.source.slice(part.comments.start, part.end)
      this.#taken.push(text)
      const next = mine[0]
      if (above) this.#output.appendLeft(this.#lineEnd(above), `\n\n${this.#indentOf(above)}${text}`)
      else if (next) this.#output.appendLeft(next.comments.start, `${text}\n\n${this.#indentOf(next)}`)
      else this.#output.append(`\n${text}\n`)
    }
  }

  /** What the learner has removed from the released stub stays away, unless code from the new stub needs it. */
  #toAdd(lacking: readonly SourcePart[], released: ReadonlyMap<string, SourcePart>): Set<SourcePart> {
    if (lacking.length === 0) return new Set()
    const { mine, stub } = this.#request
    const textOf = ({ start, end }: SourcePart) => stub.source.slice(start, end)
    const imported = new Set(bindingsOf(mine.source).map(({ local }) => local))
    const usedBy = (text: string) =>
      lacking.filter((part) => namesOf(part).some((name) => !imported.has(name) && mentions(text, name)))
    const added = new Set([...lacking.filter(({ key }) => !released.has(key)), ...this.#taken.flatMap(usedBy)])
    // The set grows while it is read.
    for (const part of added) for (const used of usedBy(textOf(part))) added.add(used)
    return added
  }

  /** New types come along where the learner has left them alone, and the body finds its parameters by their names. */
  #mergeHeads(mine: SourcePart, released: SourcePart, stub: SourcePart, owner: string): void {
    const files = this.#request
    // A chore was a task when the learner wrote it.
    const isTask = isStub(files.stub, stub) || isStub(files.released!, released)
    const say = (file: ParsedSource, part: SourcePart) => (isTask ? headOf(file, part) : part.meaning)
    const own = say(files.mine, mine)
    const old = say(files.released!, released)
    const now = say(files.stub, stub)
    if (now === old || now === own) return
    if (isTask && own === old && mine.parameters === stub.parameters && mine.body && stub.body) {
      this.#replace(mine, { start: mine.start, end: mine.body.start }, { start: stub.start, end: stub.body.start })
    } else this.#contested.push(owner + mine.key)
  }

  #sourceText({ start, end }: SourcePart): string {
    return this.#request.mine.source.slice(start, end)
  }

  /** Behind a comment that follows on the same line. */
  #lineEnd({ end }: SourcePart): number {
    const rest = this.#request.mine.source.slice(end)
    return end + (/^;?[ \t]*(\/\/.*|\/\*.*\*\/[ \t]*)?(?=\n|$)/.exec(rest)?.[0].length ?? 0)
  }

  #indentOf({ start }: SourcePart): string {
    const { source } = this.#request.mine
    return /^[ \t]*/.exec(source.slice(source.lastIndexOf('\n', start - 1) + 1, start))![0]
  }
}

/** Whether a function only throws NotImplemented. */
function isStub({ source }: ParsedSource, { body }: SourcePart): boolean {
  const text = body ? source.slice(body.start, body.end) : ''
  const [call] = findStubCalls(text)
  const around = call && textAround(text, call)
  return around?.before === '{' && around.after === '}'
}

/** A function without its body, whatever its format. */
function headOf({ source }: ParsedSource, { start, body }: SourcePart): string {
  return words(source.slice(start, body?.start ?? start)).replace(/[,;]? ?([(){}]) ?/g, '$1')
}

function namesOf({ key }: SourcePart): string[] {
  return key.split(', ').map((name) => name.replace(/^[gs]et | \d+$/g, ''))
}

function declarations(parts: readonly SourcePart[]): SourcePart[] {
  return parts.filter((part) => !part.isImport)
}

function byKey(parts: readonly SourcePart[]): Map<string, SourcePart> {
  return new Map(parts.map((part) => [part.key, part]))
}
