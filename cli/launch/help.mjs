/** The list of all commands, and the help of one. Plain JavaScript, because run-command.mjs needs it. */
import { readFileSync } from 'node:fs'
import { WAYS_IN } from '#loading/ways-in.mjs'
import { COMMANDS } from './command-list.mjs'

/**
 * @param {readonly string[]} present an edition for the classroom has fewer commands
 * @param {boolean} isPackage whether npm has installed the kit as a package
 * @param {boolean} hasWaysIn whether the folder has the lessons and the first lab
 */
export function listCommands(present, isPackage, hasWaysIn) {
  /** @param {string} name */
  const typed = (name) => {
    if (isPackage) return `brain-and-muscle ${name}`
    return { up: 'npm start', test: 'npm test' }[name] ?? `npm run ${name}`
  }
  // A clone is a folder to work on already.
  const listed = present.filter((name) => isPackage || name !== 'new')
  const width = Math.max(...listed.map((name) => typed(name).length))
  const readers = new Set(COMMANDS.map(({ reader }) => reader))
  const groups = [...readers].flatMap((reader) => {
    const commands = COMMANDS.filter((command) => command.reader === reader && listed.includes(command.name))
    const lines = commands.map(({ name, summary }) => `  ${typed(name).padEnd(width)}  ${summary}`)
    return lines.length > 0 ? [[reader, ...lines].join('\n')] : []
  })
  const waysIn = hasWaysIn ? [WAYS_IN.join('\n')] : []
  return [...waysIn, ...groups, `To learn more about a command: ${typed('help')} lab`].join('\n\n')
}

const HELP_WIDTH = 79

/**
 * The comment at the head of a command's file is its help.
 * @param {string} file
 */
export function helpOf(file) {
  const head = /\/\*\*([\s\S]*?)\*\//.exec(readFileSync(file, 'utf8'))?.[1] ?? ''
  const text = head
    .replace(/^ \* ?/gm, '')
    .replaceAll('*\\/', '*/')
    .trim()
  const paragraphs = text.split('\n\n').map((paragraph) => paragraph.replaceAll('\n', ' '))
  return paragraphs.map(wrapped).join('\n')
}

/**
 * Code between backticks stays on one line, so that it can be pasted.
 * @param {string} paragraph
 */
function wrapped(paragraph) {
  const lines = ['']
  for (const marked of paragraph.match(/(?:`[^`]*`|\S)+/g) ?? []) {
    const word = marked.replaceAll('`', '')
    const line = lines.pop()
    if (!line) lines.push(word)
    else if (line.length + 1 + word.length <= HELP_WIDTH) lines.push(`${line} ${word}`)
    else lines.push(line, word)
  }
  return `${lines.join('\n')}\n`
}
