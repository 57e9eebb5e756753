/**
 * Vitest loads this before every test file of a lab if it runs without the lab runner: `npx vitest`, or in an editor.
 *
 * Vitest prints only the error of a failed test, so the error's message gets the Input and the Rule. And a learner's
 * own test file must test their code: no solution stands in for the steps whose files it imports.
 */
import { readFileSync } from 'node:fs'
import { beforeEach, expect, inject } from 'vitest'
import type { Step } from '../../catalog.ts'
import { captureConsole } from '../../diagnostics/capture-console.ts'
import { formatValues } from '../../diagnostics/format-values.ts'

interface OwnCode {
  readonly root: string
  /** `03-scheduler` */
  readonly lab: string
  readonly steps: readonly Pick<Step, 'id' | 'files'>[]
}

declare module 'vitest' {
  interface ProvidedContext {
    readonly ownCode?: OwnCode
  }
}

const ownCode = inject('ownCode')!
const testFile = expect.getState().testPath!.slice(ownCode.root.length + 1)
if (testFile.startsWith(`labs/${ownCode.lab}/src/`)) globalThis.importedSteps = await findImportedSteps(ownCode)

// Node's own format would hide the containers of a pod.
const { log } = console
captureConsole((values) => log(formatValues(values)))

beforeEach(({ onTestFailed }) => {
  onTestFailed(({ task }) => {
    const error = task.result?.errors?.[0]
    const { texts } = task.meta
    if (!error || !texts || error.name === 'NotImplemented') return
    const input = texts.input === undefined ? '' : `\nInput: ${texts.input}`
    const message = `${error.message}${input}\nRule: ${texts.rule}`
    // Vitest prints errors with the same stack only once, and tests that share a helper may differ only in these lines.
    if (error.stack) error.stack = error.stack.replace(error.message, () => message)
    error.message = message
  })
})

async function findImportedSteps({ root, lab, steps }: OwnCode): Promise<string[]> {
  // The lab's own test files need not wait for this module.
  const { pathOfImport, withEndingOnDisk } = await import('#loading/component-sources.ts')
  const imports = readFileSync(`${root}/${testFile}`, 'utf8').matchAll(/\b(?:from|import)\s*\(?['"]([^'"\n]+)['"]/g)
  const paths = [...imports].map(([, written]) => pathOfImport(withEndingOnDisk(written!, testFile, root), testFile))
  const isImported = (file: string) => paths.includes(`labs/${lab}/src/${file}`)
  return steps.filter(({ files }) => files.some(isImported)).map(({ id }) => id)
}
