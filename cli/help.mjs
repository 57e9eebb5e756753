/** The list of all commands, and the help of one. Plain JavaScript, because start.mjs needs it. */
import { readFileSync } from 'node:fs'

/** What each command does, by reader. */
const SUMMARIES = {
  Learn: {
    lesson: 'Start here: begin or continue the lessons.',
    finale: 'Run the shop on your components, with real containers.',
    lab: 'Show your progress, or test a lab or a step.',
    guide: 'Read a guide, or open the course in your browser.',
    hint: 'Get a hint for a step.',
    solution: 'Compare your step with the solution.',
    trace: 'See a simulated run of your Raft as a page.',
    incident: 'Find out why a cluster is broken.',
    reset: 'Start a lab again. Your version is kept.',
    import: 'Take your work from the browser into this folder.',
    update: 'Take a new version of the kit, and keep your work.',
    doctor: 'Check this machine, and say what to do.',
    new: 'Create a folder with all labs to work on.',
  },
  Teach: {
    edition: 'Write a kit for a class, without the answers.',
    site: 'Write the course as web pages.',
    checker: 'Grade submissions.',
  },
  'Run a cluster': {
    up: 'Start a cluster on this machine.',
    cluster: 'Inspect or stop a cluster, or kill a part of it.',
    dashboard: 'Watch a cluster in your browser.',
    etcd: 'Run only etcd.',
  },
  'Work on the kit': {
    test: 'Test the kit and the solutions.',
    stubs: 'Generate the stubs, and the code in the guides.',
    checkpoints: 'Edit, insert and move lessons.',
    red: 'Check that each step fails on the stubs.',
    green: 'Check that each step can pass on its own.',
    mutants: 'Check that the tests find known wrong solutions.',
    compat: 'Compare the cluster with a recording of Kubernetes.',
    soak: 'Run long tests with random faults.',
    bench: 'Measure the speed.',
  },
}

/** Only these commands may use the packages in `devDependencies`. */
export const FOR_MAINTAINERS = Object.keys(SUMMARIES['Work on the kit'])

/**
 * @param {readonly string[]} present an edition for the classroom has fewer commands
 * @param {boolean} isPackage whether npm has installed the kit as a package
 */
export function listCommands(present, isPackage) {
  /** @param {string} name */
  const typed = (name) => {
    if (isPackage) return `brain-and-muscle ${name}`
    return { up: 'npm start', test: 'npm test' }[name] ?? `npm run ${name}`
  }
  // A clone is a folder to work on already.
  const listed = present.filter((name) => isPackage || name !== 'new')
  const width = Math.max(...listed.map((name) => typed(name).length))
  const groups = Object.entries(SUMMARIES).flatMap(([reader, summaries]) => {
    const lines = Object.entries(summaries)
      .filter(([name]) => listed.includes(name))
      .map(([name, summary]) => `  ${typed(name).padEnd(width)}  ${summary}`)
    return lines.length > 0 ? [[reader, ...lines].join('\n')] : []
  })
  return [...groups, `To learn more about a command: ${typed('help')} lab`].join('\n\n')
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
