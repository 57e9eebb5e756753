/** Gives each `npx tsx` snippet of the guide a button that runs it. The output appears below it. */
import { button, html } from '#pages/elements.ts'
import { loadScript } from '../../workers/page/load-script.ts'
import type { startProgram } from '../../workers/page/start-worker.ts'

/** @param chunks the scripts that have the lab's modules */
export function offerSnippets(chunks: readonly string[]): void {
  for (const block of document.querySelectorAll<HTMLElement>('[data-snippet]')) {
    const output = html('pre', { class: 'output', role: 'status' })
    const run = async () => {
      output.textContent = 'Running …'
      output.textContent = await runSnippet(block.dataset.snippet!, chunks).catch(String)
    }
    block.append(button('Run', run, { class: 'run-block' }), output)
  }
}

async function runSnippet(code: string, chunks: readonly string[]): Promise<string> {
  // A reading page has no Worker until the reader asks for one.
  await loadScript('cluster-terminal')
  const program = (globalThis as { kitStartProgram?: typeof startProgram }).kitStartProgram!<string, never>({
    chunks,
    moved: {},
    program: 'extras/site/editor/run-snippet.ts',
    input: code,
    onSign() {},
  })
  return program.result.finally(program.end)
}
