/** `shop.yaml` of a ticket, in the shop's editor. It stays when the incident starts again. */
import { adviceFor } from '#lessons/shop/advice.ts'
import { APPLY, MANIFEST } from '#lessons/shop/exercise.ts'
import type { Screen } from '../../cluster/page/screen.ts'
import { createManifestEditor } from '../../shop/page/manifest-editor.ts'

/**
 * Each command of the terminal gets the editor's text as its file, and the editor shows what the command writes.
 *
 * @returns a function to call when a cluster has started
 */
export function editTicketFile(pane: HTMLElement, screen: Screen, path: string): () => Promise<void> {
  const editor = createManifestEditor(pane, { path, start: '' }, () => screen.terminal.type(APPLY))
  const noteIfApplied = async (text: string) => {
    if (await screen.ask<boolean>({ do: 'is-applied', text })) editor.markApplied(text)
  }

  screen.terminal.print(`The editor has ${MANIFEST}. To send it to the cluster, type: ${APPLY}\n`, 'note')

  screen.aroundCommand = async (script, run) => {
    const sent = editor.text()
    await screen.ask({ do: 'write-file', path: MANIFEST, text: sent })
    const { exitCode, errors } = await run()
    const advice = adviceFor(exitCode === 0 ? '' : errors, script.includes(`-f ${MANIFEST}`) ? sent : '')
    if (advice) screen.terminal.print(`${advice}\n`, 'note')
    const written = (await screen.ask<string | undefined>({ do: 'read-file', path: MANIFEST })) ?? sent
    if (written !== sent) editor.replace(written)
    await noteIfApplied(written)
    return exitCode
  }
  return async () => {
    editor.markApplied('')
    // A cluster that has ended says so in its own place.
    await noteIfApplied(editor.text()).catch(() => {})
  }
}
