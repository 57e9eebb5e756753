/**
 * Asks the language service, which starts in a Worker of its own with the first question. The editor works without it.
 */
import type { Lab, Step } from '#course/catalog.ts'
import type { LabData, Texts } from '../../course-data/lab-data.ts'
import { COMPILER } from '../../workers/compiler-chunk.ts'
import { loadText, type RunningProgram, startProgram } from '../../workers/page/start-worker.ts'
import type { LanguageInput, LanguageRequest, LanguageService } from '../language-service.ts'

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
    try {
      const names = ['package-types', 'kit-sources', `lab-${data.lab.number}-sources`]
      if (step.whole) names.push('cluster-sources')
      const roots = [...data.importable, ...(step.whole ? data.importableInWhole : [])]
      const input: LanguageInput = { chunks: await Promise.all(names.map(loadText)), roots }
      const program = startProgram<void, never>({
        chunks: [COMPILER, 'language-service'],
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
