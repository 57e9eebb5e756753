/**
 * Marks the blocks of a guide that a page can run, and those that need a machine. The page's script adds the buttons.
 */
import type { Addresses } from '#course/addresses.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { scriptOf, whyNotRunnable } from '#simulation/terminal/can-run.ts'
import { codeBlock } from './code-block.ts'
import { kitNote, needsMachine } from './command-controls.ts'

const SNIPPET = /^npx tsx -e "((?:[^"\\]|\\.)*)"$/
/** The languages of a block with commands. */
const SHELL = /^(sh)?$/
/** A page's terminal is connected to its cluster. */
const SETS_KUBECONFIG = /^ *export KUBECONFIG=.*\n/gm
/** A page's terminal can reach no other cluster. */
const NAMES_CLUSTER = / --(context=\S+|name small)/g
const ONLY_STARTS_CLUSTER = /^npm start -- --small --mine \d\n$/
const START_BUTTON = '<p><button type="button" data-does="cluster">Start a cluster with your code</button></p>\n'

export interface CodeBlock {
  readonly text: string
  readonly language: string
  /** Whether the guide runs it on a cluster with the learner's code. */
  readonly isMine: boolean
}

export interface BlockContext {
  /** The paths of the files that the page's terminal has. */
  readonly files: readonly string[]
  readonly addresses: Addresses
}

export function renderBlock({ text, language, isMine }: CodeBlock, context: BlockContext): string {
  const { files, addresses } = context
  // As the shell would pass it on.
  const snippet = SNIPPET.exec(text.trim())?.[1]?.replace(/\\(["$`\\])/g, '$1')
  if (snippet !== undefined) {
    return `<div class="runnable" data-snippet="${escapeHtml(snippet)}">${codeBlock(snippet.trim(), 'ts')}</div>\n`
  }
  if (isMine && ONLY_STARTS_CLUSTER.test(text)) return START_BUTTON
  const script = scriptOfBlock(text, language, files)
  if (script !== undefined) {
    const shown = codeBlock(forPage(text), language)
    return `<div class="runnable" data-commands="${escapeHtml(script)}"${isMine ? ' data-mine' : ''}>${shown}</div>\n`
  }
  const asWritten = codeBlock(text, language)
  if (!SHELL.test(language)) return asWritten
  const obstacle = text.includes('kubectl ') ? whyNotRunnable(scriptOf(forPage(text)), files) : undefined
  const needsKit = obstacle !== undefined || text.split('\n').some((line) => needsMachine(line.trim()))
  return needsKit ? asWritten + kitNote(addresses, escapeHtml(obstacle ?? '')) : asWritten
}

/** What a page's terminal runs for a block. Undefined if it has no commands for a cluster, or cannot run them. */
function scriptOfBlock(text: string, language: string, files: readonly string[]): string | undefined {
  if (!SHELL.test(language) || !text.includes('kubectl ')) return undefined
  const script = scriptOf(forPage(text))
  return whyNotRunnable(script, files) === undefined ? script : undefined
}

/** A block without what only a real cluster needs. */
export function forPage(block: string): string {
  return block.replace(SETS_KUBECONFIG, '').replace(NAMES_CLUSTER, '')
}
