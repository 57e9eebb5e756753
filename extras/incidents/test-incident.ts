/**
 * What every cause of every incident must show: untouched it fails, its way leads to the cause, and only its right
 * repairs pass.
 */
import { judge } from './check.ts'
import type { Incident } from './incident.ts'
import { type Run, scenarioOf, seedFor, start } from './start.ts'

export interface Attempt {
  readonly incident: string
  readonly seed: number
  readonly name: string
  /** Each command must succeed. */
  readonly commands: readonly string[]
  /** By path: the files that the commands read. */
  readonly files?: Record<string, string>
  /** The problem that the check must find. Undefined for a right repair. */
  readonly problem?: RegExp
}

export type Entry = Pick<Attempt, 'commands' | 'files' | 'problem'>

/** Resolves with complaints, and with none if all is well. */
export async function testCause(incident: Incident, cause: string, seed = seedFor(incident, cause)): Promise<string[]> {
  const { repairs, wrongRepairs, debrief } = scenarioOf(incident, seed).scenario
  const files = { 'shop.yaml': debrief.manifest ?? '' }
  const complaints: string[] = []
  const complain = (text: string) => complaints.push(`${incident.id}, ${cause}, seed ${seed}: ${text}`)

  async function expectVerdict(name: string, run: Run, shouldPass: boolean): Promise<void> {
    const { solved, problems } = await judge(run)
    if (solved !== shouldPass) complain(solved ? `"${name}" passes` : `"${name}" fails: ${problems.join(' ')}`)
    for (const { component, stack } of run.cluster.errors.slice(0, 1)) complain(`${component} has thrown: ${stack}`)
  }

  const untouched = await start(incident, seed)
  for (const { command, shows } of debrief.path) {
    const { output } = await untouched.attempt(command)
    if (!output.includes(shows)) complain(`"${command}" does not show "${shows}", but:\n${output}`)
  }
  await expectVerdict('untouched', untouched, false)

  for (const scripts of [repairs, wrongRepairs]) {
    for (const [name, script] of Object.entries(scripts)) {
      const run = await start(incident, seed)
      // A wrong repair that fails for a typing error would show nothing.
      const { ok, output } = await run.attempt(script.replaceAll('\n', ' && sleep 1 && '), files)
      if (!ok) complain(`a command of "${name}" fails:\n${output}`)
      await expectVerdict(name, run, scripts === repairs)
    }
  }
  return complaints
}

/** Resolves with complaints, and with none if the attempt gets the verdict that it names. */
export async function testAttempt(incident: Incident, attempt: Attempt): Promise<string[]> {
  const { seed, commands, files, problem } = attempt
  const run = await start(incident, seed)
  await run.run(commands.join(' && sleep 1 && '), files)
  const { solved, problems } = await judge(run)
  const isRight = problem ? problem.test(problems.join(' ')) : solved
  return isRight ? [] : [`seed ${seed}: ${solved ? 'it passes' : problems.join(' ')}`]
}
