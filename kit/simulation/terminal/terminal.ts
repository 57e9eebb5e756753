/**
 * A terminal on a simulated cluster, without a screen: a small shell with kubectl. It runs in Node and in a page's
 * Worker.
 *
 * Guarantee: it changes the cluster only by moves. The seed and `cluster.moves` replay a session.
 */
import type { SimulatedCluster } from '../cluster.ts'
import { type Completion, complete } from './complete.ts'
import { NAMESPACE_VARIABLE } from './kubectl/kubectl.ts'
import { NODE_PROGRAMS } from './node-programs.ts'
import type { Io, Program } from './program.ts'
import { programsWith } from './programs.ts'
import { removeFiles } from './remove-files.ts'
import { isManifest } from './shell/parse.ts'
import { Shell } from './shell/shell.ts'

export type Command = (args: readonly string[], io: Io) => Promise<number> | number

export interface TerminalOptions {
  readonly cluster: SimulatedCluster
  /** By path. The terminal changes a copy. */
  readonly files?: Readonly<Record<string, string>>
  /** Whether an editor beside the terminal shows this file. `rm` refuses such a file. */
  readonly isInEditor?: (path: string) => boolean
  /** In which kubectl begins. Default: "default". */
  readonly namespace?: string
  /** For `kubectl edit`. Resolves with the new text, or with undefined if the user cancels. */
  readonly edit?: Io['edit']
  /**
   * Lets some simulated time pass while a command waits. Default: `cluster.run`. If something else runs the cluster,
   * this only waits.
   */
  readonly sleep?: (ms: number) => Promise<void>
  /** More programs, by names such as "npm run incident". */
  readonly commands?: Readonly<Record<string, Command>>
}

export interface RunOptions {
  write(text: string, stream: 'stdout' | 'stderr'): void
  /** Ctrl-C */
  readonly signal?: AbortSignal
  readonly onFailure?: Io['onFailure']
}

export interface Terminal {
  /** By path. An editor beside the terminal reads and writes them here. */
  readonly files: Map<string, string>
  /**
   * Runs a line or a script. Variables and files stay for the next one. Never rejects, and resolves with the exit code.
   */
  run(script: string, options: RunOptions): Promise<number>
  /** @param line the text before the cursor */
  complete(line: string): Completion
}

/** Between the lines of a script, as if somebody typed them. Otherwise, no controller would get a turn. */
const LINE_PAUSE_MS = 1_000
const PASTED = 'pasted.yaml'
/** These would move the cursor of a real terminal, change its colours, or turn the direction of text around. */
const CONTROL_CHARACTERS = /(?![\n\t])[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu

export function createTerminal(options: TerminalOptions): Terminal {
  const { cluster, edit, isInEditor = () => false, sleep = (ms) => cluster.run(ms) } = options
  const files = new Map(Object.entries(options.files ?? {}))
  const variables = new Map<string, string>(options.namespace ? [[NAMESPACE_VARIABLE, options.namespace]] : [])
  const added = Object.entries(options.commands ?? {}).map(([name, command]): [string, Program] => [
    name,
    { usage: '', run: ({ words }, io) => command(words, io) },
  ])
  const rm = removeFiles(new Map(files), isInEditor)
  const programs = programsWith([...(cluster.isSmall ? NODE_PROGRAMS : []), ['rm', rm], ...added])
  const shell = new Shell(programs, LINE_PAUSE_MS)
  return {
    files,
    async run(script, { write, onFailure, signal = new AbortController().signal }) {
      if (isManifest(script)) {
        files.set(PASTED, `${script.trimEnd()}\n`)
        write(`This is a manifest, not a command. It is saved as a file. Type: kubectl apply -f ${PASTED}\n`, 'stderr')
        return 1
      }
      return shell.run(script, {
        cluster,
        edit,
        files,
        variables,
        signal,
        onFailure,
        stdin: [],
        out: (text) => void (text && write(printable(text), 'stdout')),
        err: (text) => void write(printable(text), 'stderr'),
        async sleep(ms) {
          signal.throwIfAborted()
          await sleep(ms)
          signal.throwIfAborted()
        },
      })
    },
    complete: (line) => complete(line, programs, { cluster, files, variables }),
  }
}

/** Logs, annotations and Events come from anybody. Their control characters are shown, as kubectl shows ESC: `^[`. */
function printable(text: string): string {
  return text.replaceAll('\r\n', '\n').replace(CONTROL_CHARACTERS, (character) => {
    const code = character.charCodeAt(0)
    return code < 32 ? `^${String.fromCharCode(64 + code)}` : `\\u${code.toString(16).padStart(4, '0')}`
  })
}
