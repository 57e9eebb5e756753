/**
 * Turns mentions in a guide's prose into links: each step or lab that it names, and the first use of each term of
 * `docs/glossary.md`. A term's link carries its definition, which `page/definitions.ts` shows in place.
 */
import { escapeHtml } from '#pages/escape-html.ts'

export interface Term {
  /** As the glossary spells it. With a capital, it is only a term with that capital: "Service". */
  readonly name: string
  readonly meaning: string
  /** Set if the word has this meaning only in one lab, as "term" has. */
  readonly lab: number | undefined
}

const GLOSSARY_SECTION = /^## Kubernetes terms$[\s\S]*?(?=^## )/m
/** `| **term**, **other name** (lab 1) | meaning |` */
const GLOSSARY_ROW = /^\| (\*\*.+?\*\*)(?: \(lab (\d)\))? \| (.+) \|$/gm
const STEP = String.raw`\d\.\d+\b(?!\.\d| ?(?:%|(?:m?s|h|min|seconds|minutes|hours|times|CPUs?|cores?|[KMG]i?B?)\b))`
/** A bare number may be a version or an amount, so a step counts only after one of these words or a parenthesis. */
const STEPS = String.raw`(?:\b(?:steps?|extensions?|in|from|of|see) |\()${STEP}(?:(?:,|,? and| or| to) ${STEP})*`
const LABS = String.raw`\blab \d\b`
/** These words change the meaning of the term before them: a "lease read" has nothing to do with a Lease. */
const OTHER_MEANING = String.raw` files?\b|\.js\b|(?<=lease) reads?\b`

export function termsOf(glossary: string): Term[] {
  const rows = [...(GLOSSARY_SECTION.exec(glossary)?.[0] ?? '').matchAll(GLOSSARY_ROW)]
  return rows.flatMap(([, names, lab, meaning]) =>
    names!.split(', ').map((name) => ({
      name: name.replaceAll('*', ''),
      meaning: meaning!.replaceAll('`', ''),
      lab: lab ? Number(lab) : undefined,
    })),
  )
}

export interface MentionLinker {
  /** Takes plain text, and returns HTML. */
  link(text: string): string
  /** From here on, each term is linked once more. */
  forgetTerms(): void
}

/** @param pageOf the page of a step or a lab, by its number. Undefined if there is nothing to link to */
export function createMentionLinker(terms: readonly Term[], pageOf: (id: string) => string | undefined): MentionLinker {
  // The longest come first, so that "watch cache" wins over "watch".
  const names = terms.map(({ name }) => name).sort((a, b) => b.length - a.length)
  const mention = new RegExp(
    String.raw`${STEPS}|${LABS}|(?<![\w/-])(${names.join('|')})(?:e?s)?(?![\w/-]|${OTHER_MEANING})`,
    'gi',
  )
  const explained = new Set<string>()

  function linkNumbers(words: string): string {
    return words.replace(/(?:step |lab )?(\d[\d.]*)/gi, (text, id: string) => {
      const page = pageOf(id)
      return page ? `<a href="${page}" class="mention">${text}</a>` : text
    })
  }

  function linkTerm(words: string, singular: string): string {
    const term = terms.find(({ name }) => name === singular || name === singular.toLowerCase())
    if (!term || explained.has(term.meaning)) return words
    explained.add(term.meaning)
    const definition = escapeHtml(`${term.name}: ${term.meaning}`)
    return `<a class="glossary-term" href="glossary.html#kubernetes-terms" title="${definition}">${words}</a>`
  }

  return {
    link: (text) =>
      escapeHtml(text).replace(mention, (words, term?: string) => (term ? linkTerm(words, term) : linkNumbers(words))),
    forgetTerms: () => explained.clear(),
  }
}
