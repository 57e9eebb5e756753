/** The applications from which a scenario picks a few. */
import type { UserStepName } from '../user-steps.ts'
import { hungry } from './hungry.ts'
import { batch, report } from './jobs.ts'
import type { App } from './manifest.ts'
import { firewall, legacy } from './network.ts'
import { team, twins, widgets } from './owners.ts'
import { api, cache, crowd, guest, licensed, picky } from './placement.ts'
import { agent, elastic, probed, solo, web } from './servers.ts'
import { archive, db } from './storage.ts'

export interface AppWithSteps {
  readonly app: App
  /** The steps under which the features of this application matter. A scenario aims them at its objects. */
  readonly steps: readonly UserStepName[]
}

export const APPS: readonly AppWithSteps[] = [
  { app: web, steps: ['update', 'update', 'scale', 'drain', 'change service'] },
  { app: agent, steps: ['update', 'update', 'taint', 'delete pod'] },
  { app: elastic, steps: ['scale'] },
  { app: solo, steps: ['crash loop', 'taint', 'recreate'] },
  { app: probed, steps: ['crash loop'] },
  { app: cache, steps: ['update', 'scale', 'delete pod'] },
  { app: api, steps: ['scale', 'update', 'recreate'] },
  { app: picky, steps: ['scale', 'label node'] },
  { app: guest, steps: ['recreate'] },
  { app: crowd, steps: ['scale', 'recreate'] },
  { app: licensed, steps: ['advertise'] },
  { app: hungry, steps: ['create'] },
  { app: db, steps: ['update', 'update', 'scale', 'delete pod'] },
  { app: archive, steps: ['recreate'] },
  { app: batch, steps: ['pause', 'parallelism', 'delete pod', 'recreate'] },
  { app: report, steps: ['pause'] },
  { app: team, steps: ['scale', 'change service', 'delete namespace'] },
  { app: twins, steps: ['scale', 'recreate'] },
  { app: widgets, steps: ['own', 'delete'] },
  { app: firewall, steps: ['create'] },
  { app: legacy, steps: ['create'] },
]
