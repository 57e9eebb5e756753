/**
 * Asks the language service, which starts in a Worker of its own with the first question. The editor works without it.
 */
import type { Lab, Step } from '#course/catalog.ts'
import type { LabData, Texts } from '../../course-data/lab-data.ts'
import { COMPILER } from '../../workers/compiler-chunk.ts'
import { loadChunk, loadText, type RunningProgram, startProgram } from '../../workers/page/start-worker.ts'
import type { LanguageInput, LanguageRequest, LanguageService } from '../language-service.ts'

const PROGRAM_CHUNKS = [COMPILER, 'language-service']

/** Resolves with undefined if there is no answer. */
export type AskTypes = <Method extends LanguageRequest['method']>(
  method: Method,
  ...args: Parameters<LanguageService[Method]>
) => Promise<ReturnType<LanguageService[Method]> | undefined>

/** @param labTexts the learner's files as they are now */
export function createLanguageClient(
  data: Pick<LabData, 'importable' | 'importableInWhole'> & { readonly lab: Pick<Lab, 'number'> },
  step: Pick<Step, 'whole'>,
  labTexts: () => Texts,
  showStatus: (text: string) => void,
): AskTypes {
  let started: Promise<RunningProgram<void> | undefined> | undefined
  let sent: Texts = {}

  async function start(): Promise<RunningProgram<void> | undefined> {
    showStatus('Loading types …')
    const names = ['package-types', 'kit-sources', `lab-${data.lab.number}-sources`]
    if (step.whole) names.push('cluster-sources')
    try {
      await download(names)
      const roots = [...data.importable, ...(step.whole ? data.importableInWhole : [])]
      const input: LanguageInput = { chunks: await Promise.all(names.map(loadText)), roots }
      const program = startProgram<void, never>({
        chunks: PROGRAM_CHUNKS,
        moved: {},
        program: 'extras/site/code/language-service.ts',
        input,
        onSign() {},
      })
      await program.result
      return program
    } catch {
      showStatus('Types could not be loaded')
      return undefined
    }
  }

  /** If it fails, the next question starts again, because the network may be back by then. */
  async function download(sources: readonly string[]): Promise<void> {
    try {
      await Promise.all(sources.map(loadChunk))
      await Promise.all(PROGRAM_CHUNKS.map(loadChunk))
    } catch (error) {
      started = undefined
      throw error
    }
  }

  return async (method, ...args) => {
    // Offsets belong to the texts of this moment.
    const texts = labTexts()
    started ??= start()
    const program = await started
    if (!program) return undefined
    const changed = Object.fromEntries(Object.entries(texts).filter(([path, text]) => sent[path] !== text))
    sent = texts
    try {
      const answer = await program.ask<never>({ changed, method, args } satisfies LanguageRequest)
      showStatus('')
      return answer
    } catch (error) {
      showStatus(`TypeScript has failed: ${(error as Error).message.split('\n', 1)[0]}`)
      return undefined
    }
  }
}
