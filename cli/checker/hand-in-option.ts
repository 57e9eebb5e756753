/** `--incident`: an add-on grades its hand-ins in the place of the labs' code. It is loaded only for that option. */
import { existsSync } from 'node:fs'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { UsageError } from '#terminal/usage-error.ts'
import type { HandInAssignment, HandInModule } from '../../checker/add-ons/hand-ins.ts'
import { plainLine } from '../../checker/report/plain-text.ts'
import { loadAddOns } from '../launch/add-ons.ts'
import type { Flags } from './flags.ts'

const ONLY_FOR_LABS = ['lab', 'step', 'hidden', 'oral', 'on-cluster', 'star-bonus', 'seed'] as const

/** Undefined if labs are graded. */
export async function assignHandIns(values: Flags): Promise<HandInAssignment | undefined> {
  if (values.incident.length === 0) {
    if (values['own-seeds']) throw new UsageError('--own-seeds needs --incident')
    return undefined
  }
  const other = ONLY_FOR_LABS.find((option) => [values[option]].flat().some(Boolean))
  if (other) throw new UsageError(`--${other} is only for labs, so it cannot be used with --incident.`)
  const missing = values.submissions.find((path) => !existsSync(path))
  if (missing !== undefined) throw new UsageError(`There is no file or folder ${plainLine(missing)}.`)
  const [addOn] = await loadAddOns<HandInModule>('handIns')
  if (!addOn) {
    throw new UsageError('This copy of the kit has no incidents, so it cannot grade them. Use a copy that has them.')
  }
  return addOn.assignHandIns({ root, words: values.incident, ownSeeds: values['own-seeds'] })
}

/** Decisions can name all incidents, or one of them, also in a run that grades labs. */
export function namesHandIns(name: string): boolean {
  return /^incident(\.[1-9]\d?)?$/.test(name)
}
