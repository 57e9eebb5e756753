/** The applications from which a scenario picks a few. */
import { batch, report } from './jobs.ts'
import type { App } from './manifest.ts'
import { firewall, legacy } from './network.ts'
import { team, twins, widgets } from './owners.ts'
import { api, cache, crowd } from './placement.ts'
import { agent, elastic, probed, solo, web } from './servers.ts'
import { archive, db } from './storage.ts'

export const APPS: readonly App[] = [
  web,
  agent,
  elastic,
  solo,
  probed,
  cache,
  api,
  crowd,
  db,
  archive,
  batch,
  report,
  team,
  twins,
  widgets,
  firewall,
  legacy,
]
