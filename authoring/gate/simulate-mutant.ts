/**
 * Plays random scenarios of the simulated cluster with a mutant in the place of the solution. The tests of its step
 * take no part.
 */
import { execFile } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import type { Mutant } from '#course/mutants.ts'
import { bundle, REQUIRE } from '#loading/bundle.mjs'
import { SHORT_RUN_FLAGS } from '#loading/node-flags.ts'
import { embedSchemas } from '#loading/plugins/embed-schemas.ts'

/** A mutant can loop for ever. The limit is in processor time, so a busy machine does not make it look like that. */
const MAX_SECONDS_PER_SEED = 10

const programFor = (seeds: number) => `
  import { playScenario } from '#simulation/workloads/scenario.ts'
  for (let seed = 1; seed <= ${seeds}; seed++) {
    const { violation } = await playScenario(seed)
    if (!violation) continue
    console.log(\`seed \${seed}, \${violation.rule.name}: \${violation.message.split('\\n')[0]}\`)
    break
  }`

/** Returns the first of the seeds from 1 that breaks a rule, with the violation. Undefined if none does. */
export async function simulateMutant(root: string, mutant: Mutant, seeds: number): Promise<string | undefined> {
  const { text } = await bundle({
    runsIn: 'node',
    stdin: { contents: programFor(seeds), resolveDir: root },
    replaced: new Map([[join(root, mutant.file), mutant.source]]),
    plugins: [embedSchemas],
    banner: { js: REQUIRE },
  })
  const file = join(root, '.lab', 'mutants', `${process.pid}-${mutant.step.id}-${mutant.name}.mjs`)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
  const limited = ['-c', `ulimit -t ${60 + seeds * MAX_SECONDS_PER_SEED}; exec "$@"`, 'sh']
  try {
    const { stdout } = await promisify(execFile)('sh', [...limited, process.execPath, ...SHORT_RUN_FLAGS, file])
    return stdout.trim() || undefined
  } catch (error) {
    const { signal, stderr = '' } = error as { signal?: string; stderr?: string }
    if (signal === 'SIGXCPU' || signal === 'SIGKILL') return 'the simulation does not end'
    if (stderr.includes('heap out of memory')) return 'the simulation runs out of memory'
    const [, standstill] = /^Error: (The time stands still.*)/m.exec(stderr) ?? []
    if (standstill) return standstill
    throw error
  } finally {
    rmSync(file)
  }
}
