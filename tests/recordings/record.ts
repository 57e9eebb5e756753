/** Records anew what upstream's programs answer. Each part replays the inputs that its recording already has. */
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { UsageError } from '#terminal/usage-error.ts'
import { recordPermissions } from './apiserver/permissions/record.ts'
import { recordDocuments } from './apiserver/record.ts'
import { recordControllers } from './controllers/record.ts'
import { recordKubectl } from './kubectl/record.ts'
import { startRealApiServer } from './real-programs.ts'
import { recordVerdicts } from './requests/verdicts.ts'
import { recordScheduler } from './scheduler/record.ts'

const PROGRAMS = ['kubectl', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager']

const PARTS: Readonly<Record<string, (programs: string) => Promise<void>>> = {
  documents: recordDocuments,
  async rules(programs) {
    await using real = await startRealApiServer(programs)
    await recordVerdicts(real)
  },
  permissions: recordPermissions,
  kubectl: recordKubectl,
  scheduler: recordScheduler,
  controllers: recordControllers,
}

/** @param only the names of parts, with commas between them. Default: all. */
export async function recordAnew(folder: string, only: string | undefined): Promise<void> {
  const names = only?.split(',') ?? Object.keys(PARTS)
  const unknown = names.find((name) => !Object.hasOwn(PARTS, name))
  if (unknown !== undefined) {
    throw new UsageError(`There is no recording "${unknown}". Choose from: ${Object.keys(PARTS).join(', ')}.`)
  }
  const missing = PROGRAMS.filter((program) => !existsSync(join(folder, program)))
  if (missing.length > 0) throw new UsageError(`The folder ${folder} lacks upstream's ${missing.join(', ')}.`)
  for (const name of names) {
    const beganMs = performance.now()
    await PARTS[name]!(resolve(folder))
    console.log(`${name}: recorded in ${Math.round((performance.now() - beganMs) / 1000)} s`)
  }
}
