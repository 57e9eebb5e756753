/**
 * Replays hand-ins, each in a sandbox of its own. Moves are data, but they can ask for a million pods, so they get the
 * limits of code.
 *
 * The sandbox has the modules of the page, and compiles a hand-in's code itself. Nothing here parses or imports that
 * code.
 */
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bundle } from '#loading/bundle.mjs'
import { createCollector, typeScriptModules } from '#pages/linker/collect-modules.ts'
import { computedModules } from '#pages/linker/computed-modules.ts'
import { PROGRAM } from '../../../checker/judge/rpc/program-name.ts'
import type { Bounds, Isolation } from '../../../checker/judge/sandbox/isolate.ts'
import { readAnswer } from '../../../checker/judge/sandbox/read-answer.ts'
import { NoSandbox, type SandboxPlace } from '../../../checker/judge/sandbox/sandbox.ts'
import type { Checked } from '../check-hand-in.ts'
import { CHECK_PROGRAM } from '../check-linked.ts'
import type { HandIn } from '../hand-in.ts'

export interface Replayed extends Omit<Checked, 'debrief'> {
  /** It ran out of time or memory, or its process has ended. */
  readonly isCutShort?: boolean
}

const MAX_ANSWER_BYTES = 64 * 1024

/** The function that it returns rejects only if the machine is at fault, or after Ctrl-C. */
export async function prepareReplays(
  root: string,
  isolation: Isolation,
  { timeoutMs, signal }: Pick<Bounds, 'timeoutMs' | 'signal'>,
): Promise<(handIn: HandIn) => Promise<Replayed>> {
  const modules = await createCollector(root, await computedModules(root)).modulesOf([CHECK_PROGRAM])
  const withoutCompiler = JSON.stringify([...modules])
  const withCompiler = JSON.stringify([...modules, ...typeScriptModules()])
  const { text } = await bundle({
    runsIn: 'node',
    entryPoints: [join(root, 'extras/incidents/grading/replay-program.ts')],
  })

  return async (handIn) => {
    signal?.throwIfAborted()
    const owner = mkdtempSync(join(tmpdir(), 'brain-and-muscle-incident-'))
    const program = join(owner, 'program')
    mkdirSync(program)
    // In a sandbox, the code runs as an unprivileged user.
    chmodSync(program, 0o755)
    for (const [name, content] of Object.entries({
      [PROGRAM]: text,
      'modules.json': Object.keys(handIn.code ?? {}).length > 0 ? withCompiler : withoutCompiler,
      'hand-in.json': JSON.stringify(handIn),
    })) {
      writeFileSync(join(program, name), content)
      chmodSync(join(program, name), 0o644)
    }
    const timeout = AbortSignal.timeout(timeoutMs)
    const start = (place: SandboxPlace) => {
      const sandbox = isolation.start(place)
      for (const each of [timeout, signal]) each?.addEventListener('abort', sandbox.kill)
      const forget = () => [timeout, signal].map((each) => each?.removeEventListener('abort', sandbox.kill))
      sandbox.ended.then(forget, forget)
      return sandbox
    }
    try {
      const { solved, problems } = JSON.parse(await readAnswer(start, { program, owner }, MAX_ANSWER_BYTES))
      return { solved: solved === true, problems: [problems].flat().filter((each) => typeof each === 'string') }
    } catch (error) {
      signal?.throwIfAborted()
      if (error instanceof NoSandbox) throw error
      const why = timeout.aborted ? `it took more than ${timeoutMs / 1000} seconds` : (error as Error).message
      return { solved: false, isCutShort: true, problems: [`The replay did not end: ${why}`] }
    } finally {
      await isolation.removeLeftovers?.(owner)
      rmSync(owner, { recursive: true, force: true })
    }
  }
}
