/** `shop.yaml` of a ticket, in the shop's editor. It is saved with the game, and stays when the incident starts again. */
import { adviceFor } from '#shop/advice.ts'
import { APPLY, MANIFEST } from '#shop/exercise.ts'
import type { Screen } from '../../cluster/page/screen.ts'
import { createManifestEditor } from '../../shop/page/manifest-editor.ts'

export interface SavedFile {
  read(): string | undefined
  save(text: string): void
}

/** Each command of the terminal gets the editor's text as its file, and the editor shows what the command writes. */
export function editTicketFile(pane: HTMLElement, screen: Screen, { read, save }: SavedFile): void {
  let current = read() ?? ''
  const replace = (text: string) => {
    current = text
    save(text)
  }
  const store = { text: () => current, edit: (_previous: string, text: string) => replace(text), replace }
  const editor = createManifestEditor(
    pane,
    { manifest: '', isOwnManifest: false },
    () => screen.terminal.type(APPLY),
    () => {},
    store,
  )

  screen.terminal.print(`The editor has ${MANIFEST}. To send it to the cluster, type: ${APPLY}\n`, 'note')

  screen.aroundCommand = async (script, run) => {
    const sent = current
    await screen.ask({ do: 'write-file', path: MANIFEST, text: sent })
    const { exitCode, errors } = await run()
    const advice = adviceFor(exitCode === 0 ? '' : errors, script.includes(`-f ${MANIFEST}`) ? sent : '')
    if (advice) screen.terminal.print(`${advice}\n`, 'note')
    const written = await screen.ask<string | undefined>({ do: 'read-file', path: MANIFEST })
    if (written !== undefined && written !== sent) editor.replace(written)
    if (exitCode === 0 && /\bapply\b/.test(script) && current === sent) editor.markApplied()
    return exitCode
  }
}
