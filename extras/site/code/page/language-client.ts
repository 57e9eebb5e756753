/**
 * Asks the language service, which starts in a Worker of its own with the first question. The editor works without it.
 */
import type { Texts } from '../../course-data/lab-data.ts'
import { COMPILER } from '../../workers/compiler-chunk.ts'
import { loadChunk, loadText, type RunningProgram, startProgram } from '../../workers/page/start-worker.ts'
import type { LanguageInput, LanguageRequest, LanguageService } from '../language-service.ts'

const PROGRAM_CHUNKS = [COMPILER, 'language-service']

/** Resolves with undefined if there is no answer. */
export type AskTypes = <Method extends LanguageRequest['method']>(
  method: Method,
  ...args: Parameters<LanguageService[Method]>
) => Promise<ReturnType<LanguageService[Method]> | undefined>

export interface LanguageScope {
  readonly labNumber: number
  /** The code of a whole component may also use the cluster's files. */
  readonly isWhole: boolean
  /** Resolves with the paths of the files that the learner's code can import. */
  loadImportable(): Promise<readonly string[]>
}

/** @param labTexts the learner's files as they are now */
export function createLanguageClient(
  { labNumber, isWhole, loadImportable }: LanguageScope,
  labTexts: () => Texts,
  showStatus: (text: string) => void,
): AskTypes {
  let started: Promise<RunningProgram<void> | undefined> | undefined
  let sent: Texts = {}

  async function start(): Promise<RunningProgram<void> | undefined> {
    showStatus('Loading types …')
    const names = ['package-types', 'kit-sources', `lab-${labNumber}-sources`]
    if (isWhole) names.push('cluster-sources')
    try {
      const roots = await download(names)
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

  /** Resolves with the importable files. If it fails, the next question starts again, because the network may be back by then. */
  async function download(sources: readonly string[]): Promise<readonly string[]> {
    try {
      await Promise.all(sources.map(loadChunk))
      await Promise.all(PROGRAM_CHUNKS.map(loadChunk))
      return await loadImportable()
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
