/** The script `cluster-terminal.js`: a terminal for any page, on a cluster of its own, and a Worker for snippets. */
import { isSmallFile } from '../../course-data/lab-data.ts'
import { writtenTexts } from '../../saved-work/page/saved-work.ts'
import { updateWork } from '../../saved-work/page/update-work.ts'
import { startProgram } from '../../workers/page/start-worker.ts'
import { Connection } from './connection.ts'
import { TerminalView } from './terminal.ts'

export interface MountedTerminal {
  run(script: string): Promise<void>
  end(): void
}

/** The script sets `globalThis.kitTerminal` to this. The terminal fills the element. */
export type MountTerminal = (element: HTMLElement, options: { withOwnCode: boolean }) => MountedTerminal

const mount: MountTerminal = (element, { withOwnCode }) => {
  const ownFiles = () => Object.entries(writtenTexts()).filter(([path]) => !isSmallFile(path))
  const terminal = new TerminalView(element, async (request) => (await connection).ask(request))
  const told = new Set<string>()
  const connection: Promise<Connection> = updateWork().then(
    () =>
      new Connection(
        // The guides' commands are written for two nodes.
        { files: withOwnCode ? Object.fromEntries(ownFiles()) : {}, nodes: 2, hasRegistry: true, isWatched: false },
        {
          onEnd: (reason) => terminal.print(`${reason}\n`, 'stderr'),
          onSign(sign) {
            terminal.onSign(sign)
            for (const { title, text, place } of 'frame' in sign ? sign.frame.problems : []) {
              if (!told.has(title)) terminal.print(`${title}. ${text}${place ? ` (${place})` : ''}\n`, 'stderr')
              told.add(title)
            }
          },
        },
      ),
  )
  return { run: (script) => terminal.runBlock(script), end: () => void connection.then((each) => each.end()) }
}

Object.assign(globalThis, { kitTerminal: mount, kitStartProgram: startProgram })
