/** Finds tests by words of their titles. A title is what a report prints: "the suite: the name of the test". */

/** The words of a command that runs one test should still say what the test is about. */
const MIN_WORDS = 5

/**
 * The titles that these words stand for. A whole title goes before a phrase, and a phrase before scattered words.
 * Punctuation and upper case count only in a whole title, because a shell has its own ideas about punctuation.
 */
export function chooseTitles(titles: readonly string[], typed: string): string[] {
  // A report breaks a long title into lines, or shortens it.
  const text = typed.trim().replace(/\s+/g, ' ').replace(/…$/, '')
  const phrase = plain(text)
  const rules: ((title: string) => boolean)[] = [
    (title) => title === text,
    (title) => plain(title) === phrase,
    (title) => `${plain(title)} `.includes(`${phrase} `),
    (title) => phrase.split(' ').every((word) => plain(title).includes(word)),
  ]
  const matches = phrase === '' ? [] : rules.map((rule) => titles.filter(rule))
  return matches.find((found) => found.length > 0) ?? []
}

/** A few words that choose only this title among the others. Every shell takes them in double quotes. */
export function wordsFor(title: string, titles: readonly string[]): string {
  const wordsOf = (text: string) => text.match(/[\p{L}\d]+(?:[-'’./][\p{L}\d]+)*/gu) ?? []
  const withoutSuite = wordsOf(title.slice(title.indexOf(': ') + 1))
  const words = withoutSuite.length < MIN_WORDS ? wordsOf(title) : withoutSuite
  for (let count = MIN_WORDS; count <= words.length; count++) {
    const start = words.slice(0, count).join(' ')
    if (chooseTitles(titles, start).every((each) => each === title)) return start.replaceAll('’', "'")
  }
  return wordsOf(title).join(' ').replaceAll('’', "'")
}

/** The line of a test file in which a test begins. If its name is computed, this is the line of its suite. */
export function lineOfTest(text: string, title: string): number {
  let offset = 0
  for (const name of title.split(': ')) offset = Math.max(offset, text.indexOf(name, offset))
  return text.slice(0, offset).split('\n').length
}

function plain(text: string): string {
  return (text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).join(' ')
}
