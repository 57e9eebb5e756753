/** The small programs of a shell, with their most common flags. The terminal has them, and so has each container. */
import { RE2JS } from 're2js'
import type { Args } from '../args.ts'
import { fail, type Io, type Program, readInput, waitUntil } from '../program.ts'

const MAX_SEQUENCE = 10_000

export const TOOLS: Record<string, Program> = {
  true: { run: () => 0 },
  false: { run: () => 1 },
  // The shell has made the assignments.
  export: { usage: 'NAME=VALUE', run: () => 0 },
  echo: {
    usage: '[-n] WORD…',
    run: ({ words }, io) => io.out(words[0] === '-n' ? words.slice(1).join(' ') : `${words.join(' ')}\n`),
  },
  sleep: {
    usage: 'SECONDS',
    async run({ words: [seconds = ''] }, io) {
      if (!/^\d+(\.\d+)?s?$/.test(seconds)) fail('Usage: sleep SECONDS')
      await waitUntil(io, () => false, Number.parseFloat(seconds) * 1000)
    },
  },
  seq: {
    usage: '[FIRST] LAST',
    run({ words }, io) {
      const [first = 1, last = Number.NaN] = (words.length === 1 ? ['1', ...words] : words).map(Number)
      if (words.length > 2 || !(last - first < MAX_SEQUENCE) || !Number.isSafeInteger(first))
        fail(`Usage: seq [FIRST] LAST, for at most ${MAX_SEQUENCE} numbers`)
      for (let number = first; number <= last; number++) io.out(`${number}\n`)
    },
  },
  ls: { usage: '[FOLDER]', flags: '1', run: list },
  cat: {
    usage: '[FILE…]',
    flags: '',
    async run({ words }, io) {
      for await (const line of linesOf(io, words, true)) io.out(line)
    },
  },
  grep: { usage: 'PATTERN [FILE]', flags: 'i v c q o w E F A= B= C=', run: grep },
  head: {
    usage: '[-n LINES] [FILE]',
    flags: 'n|lines=',
    async run(args, io) {
      let left = args.integer('lines') ?? 10
      for await (const line of linesOf(io, args.words)) {
        if (left > 0) io.out(`${line}\n`)
        if (--left <= 0) break
      }
    },
  },
  tail: wholeInput('[-n LINES] [FILE]', 'n|lines=', (lines, args) => {
    const from = args.get('lines')?.startsWith('+')
      ? Number(args.get('lines')) - 1
      : lines.length - (args.integer('lines') ?? 10)
    return lines.slice(Math.max(0, from))
  }),
  sort: wholeInput('[FILE]', 'r n', (lines, args) => {
    const sorted = args.has('n')
      ? lines.sort((a, b) => (Number.parseFloat(a) || 0) - (Number.parseFloat(b) || 0))
      : lines.sort()
    return args.has('r') ? sorted.reverse() : sorted
  }),
  uniq: wholeInput('[-c] [FILE]', 'c', (lines, args) => {
    const starts = lines.flatMap((line, at) => (line === lines[at - 1] ? [] : [at]))
    const count = (place: number) => `${(starts[place + 1] ?? lines.length) - starts[place]!} `.padStart(8)
    return starts.map((at, place) => (args.has('c') ? count(place) : '') + lines[at])
  }),
  wc: { ...wholeInput('-l [FILE]', 'l', (lines) => [String(lines.length)]), check: (args) => args.required('l') },
  cut: wholeInput('-d DELIMITER -f FIELD,… [FILE]', 'd= f=', (lines, args) => {
    const delimiter = args.get('d') ?? '\t'
    if (!/^\d+(,\d+)*$/.test(args.required('f'))) fail('cut: -f takes numbers with commas between them')
    const isWanted = (_: string, at: number) => args.list('f').includes(String(at + 1))
    return lines.map((line) =>
      line.includes(delimiter) ? line.split(delimiter).filter(isWanted).join(delimiter) : line,
    )
  }),
  tr: {
    usage: 'CHARACTERS CHARACTERS',
    async run({ words }, io) {
      const [from, to] = words.map((word) => word.replaceAll('\\n', '\n'))
      if (!from || !to || /^-.|.-./.test(from)) fail('Usage: tr CHARACTERS CHARACTERS, without ranges and flags')
      io.out(
        [...(await readInput(io))]
          .map((each) => (from.includes(each) ? (to[from.indexOf(each)] ?? to.at(-1)) : each))
          .join(''),
      )
    },
  },
  base64: {
    usage: '[-d] [FILE]',
    flags: 'd|decode',
    async run(args, io) {
      const text = await readInput(io, args.words[0])
      io.out(args.has('decode') ? Buffer.from(text, 'base64').toString() : `${Buffer.from(text).toString('base64')}\n`)
    },
  },
}

function list({ words: [given = '.'] }: Args, io: Io): void {
  const folder = `${given.replace(/\/$/, '')}/`.replace(/^\.\//, '')
  const inside = [...io.files.keys()].filter((path) => path.startsWith(folder))
  const names = io.files.has(given)
    ? [given]
    : inside.map((path) => path.slice(folder.length).replace(/^\//, '').split('/')[0])
  if (names.length === 0 && folder) fail(`ls: ${given}: No such file or directory`)
  for (const name of [...new Set(names)].sort()) io.out(`${name}\n`)
}

async function grep(args: Args, io: Io): Promise<number> {
  const [given = fail('Usage: grep PATTERN [FILE]'), ...files] = args.words
  // Without -E, these characters are special only after a backslash.
  const extended = args.has('E') ? given : given.replace(/\\?[|(){}+?]/g, (text) => text[1] ?? `\\${text}`)
  const source = args.has('F') ? RE2JS.quote(given) : extended
  const pattern = RE2JS.compile(
    args.has('w') ? `\\b(?:${source})\\b` : source,
    args.has('i') ? RE2JS.CASE_INSENSITIVE : 0,
  )
  const [after = 0, before = 0] = ['A', 'B'].map((flag) => args.integer(flag) ?? args.integer('C'))
  const print = (line: string) => args.has('c') || args.has('q') || io.out(`${line}\n`)
  let [count, left, skipped] = [0, 0, [] as string[]]
  for await (const line of linesOf(io, files)) {
    const matcher = pattern.matcher(line)
    if (matcher.find() === args.has('v')) {
      if (left-- > 0) print(line)
      else skipped.push(line)
      continue
    }
    if (count++ > 0 && after + before > 0 && skipped.length > before) print('--')
    for (const earlier of skipped.slice(Math.max(0, skipped.length - before))) print(earlier)
    if (!args.has('o')) print(line)
    else for (matcher.reset(); matcher.find();) print(matcher.group() ?? '')
    if (args.has('q')) break
    left = after
    skipped = []
  }
  if (args.has('c')) io.out(`${count}\n`)
  return count > 0 ? 0 : 1
}

function wholeInput(usage: string, flags: string, change: (lines: string[], args: Args) => string[]): Program {
  async function run(args: Args, io: Io): Promise<void> {
    const lines: string[] = []
    for await (const line of linesOf(io, args.words)) lines.push(line)
    for (const line of change(lines, args)) io.out(`${line}\n`)
  }
  return { usage, flags, run }
}

/** Of the files, or of the standard input as soon as each line is whole. */
async function* linesOf(io: Io, files: readonly string[], keepsEnds = false): AsyncIterable<string> {
  let unfinished = ''
  for (const file of files.length > 0 ? files : ['-']) {
    for await (const chunk of file === '-' ? io.stdin : [await readInput(io, file)]) {
      const lines = (unfinished + chunk).split('\n')
      unfinished = lines.pop()!
      for (const line of lines) yield keepsEnds ? `${line}\n` : line
    }
  }
  if (unfinished) yield unfinished
}
